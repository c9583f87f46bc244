// Package ring is Dynamo's ring of consistent hashing (DeCandia et al., SOSP 2007, sections 4.2, 4.3 and 4.6).
//
// Keys and tokens are positions on a ring of size 2⁶⁴. A key belongs to the node with the next token clockwise, and
// its preference list consists of the next few distinct nodes. A node that is down keeps its tokens, and the next live
// node after the list stands in for it. So only a join or a leave moves keys.
//
//	r := ring.New([]ring.Member{{ID: 1, Tokens: ring.Tokens(seed, 1, 16)}, ...})
//	placement := r.Locate(ring.Position("cart:17"), ring.DefaultReplicas)
//
// Shares and Compare sum the arcs between tokens, so their fractions are exact and need no sample of keys.
package ring
