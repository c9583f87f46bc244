// Package view has the code that the memberships share.
//
//   - List is a short list of members, with membership-specific data for each. Filter avoids most lookups in such
//     lists.
//   - Partial is the common state of the memberships in which a node knows only some other nodes: the node's cycles,
//     its lost members, a reserve of former members, and the news of departures.
//   - Election lets the nodes of these memberships find out whether their overlay is split.
//   - The packet kinds of this package are used by more than one membership.
package view
