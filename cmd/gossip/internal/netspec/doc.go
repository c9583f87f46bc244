// Package netspec declares and reads the arguments and flags that describe a network. Each of its types contains the
// one before it:
//
//   - [TopologyArgs] has the arguments TOPOLOGY [PARAM], and the settings.
//   - [ScenarioArgs] adds the scenario file.
//   - [NetworkArgs] is for a command that starts one network, and generates its graph.
package netspec
