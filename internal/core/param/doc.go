// Package param declares and parses the parameters of protocols and memberships.
//
// A Param is a declaration. Validation, help, completion and the tables of the manual are generated from it.
// Parse checks the texts that a user gave against the declarations, and returns typed Values:
//
//	fanout := param.NewInteger("fanout", "2", 1, 64, "number of peers per cycle", "our choice")
//	values, err := param.Parse(param.Owner{Kind: "protocol", Name: "mine"}, []param.Param{fanout}, given)
//	n := values.Int("fanout")
package param
