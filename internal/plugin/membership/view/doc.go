// Package view has what the memberships share.
//
//   - List is a short list of members, with data of the membership for each. Filter saves lookups in such lists.
//   - Partial is the common state of memberships in which a node knows only some others: its cycles, its
//     lost members, a reserve of former ones, and the news of departures.
//   - The packet kinds here are used by more than one membership.
package view
