package measure

// View counts the other nodes that a node takes to be live: all such members in a full view, and its peers in a partial
// view.
type View struct{ live, down int }

// Add counts a node of the view.
func (v *View) Add(isLive bool) {
	if isLive {
		v.live++
	} else {
		v.down++
	}
}

// FullAccuracy returns the view_accuracy of a view that should have all live nodes. liveNodes includes the node itself.
func (v View) FullAccuracy(liveNodes int) float64 {
	listedOrLive := liveNodes - 1 + v.down
	if listedOrLive == 0 { // the node is alone, and knows it
		return 1
	}
	return float64(v.live) / float64(listedOrLive)
}

// PartialAccuracy returns the view_accuracy of a partial view. An empty view has none.
func (v View) PartialAccuracy() (accuracy float64, exists bool) {
	return float64(v.live) / float64(v.live+v.down), v.live+v.down > 0
}
