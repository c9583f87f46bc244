// Package form has the controls with which the web UI changes a simulation. They are built from the catalogs of
// protocols, memberships, presets, topologies and faults, so the page knows none of these by name.
//
// Settings are the flags of gossip simulate by name, as in the URL of the page. Settings whose names begin with
// "right." apply only to a second run, which the page shows beside the first. Each of the two runs is called a side:
// the first run is the left side, and the second run is the right side.
//
//   - Describe returns the controls for some settings, and their command line.
//   - Apply returns the settings after a control has changed. It adapts or removes other settings that would
//     contradict the change, so every option that Describe offers leads to a valid run.
//
// For example, Apply(settings, Change{"topology", "torus"}) changes 2,000 nodes to 2,025, and says so in a note.
package form
