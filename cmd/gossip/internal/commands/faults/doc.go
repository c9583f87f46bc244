// Package faults has the commands that inject, list and clear the faults of a running network: fault, faults and heal.
package faults
