// Package sampling is the peer sampling service of Jelasity et al. (TOCS 2007): each node has a small random
// view of the network, and exchanges half of it with another node in each cycle. It keeps no standing links.
package sampling
