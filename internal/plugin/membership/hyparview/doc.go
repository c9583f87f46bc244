// Package hyparview is the membership HyParView (Leitão, Pereira, Rodrigues, DSN 2007): a small active view of
// peers with standing links, and a larger passive view from which lost peers are replaced.
//
// hyparview.go has the cycles, shuffle.go the random walks and the passive view, active.go the changes of the active
// view, and split.go the repair of a split overlay.
package hyparview
