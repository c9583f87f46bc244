package cluster

import (
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
)

// This file has the commands that several hints offer.

// StopCommand returns the command that stops a network.
func StopCommand(purpose, network string) problem.Command {
	return problem.NewCommand(purpose, "stop-network").On(network)
}

// resumeCommand returns the command that resumes the user's network.
func resumeCommand() problem.Command {
	return problem.NewCommand("to resume it", "start-network", "--resume")
}

// resumeAsideCommand returns the command that resumes a network whose ports another network may have taken.
func resumeAsideCommand(purpose, network string) problem.Command {
	return problem.NewCommand(purpose, "start-network", "--resume", "--ports-origin", 0).On(network)
}

// nodeList writes ascending IDs as one argument of a command, such as 3,5..8.
func nodeList(ids []int) string { return strings.ReplaceAll(text.Ranges(ids), " ", "") }
