// Package tests has the tests of the protocols that users copy, as far as they need running nodes. Inside a protocol's
// directory they would not compile in a copy, because they import internal packages.
package tests
