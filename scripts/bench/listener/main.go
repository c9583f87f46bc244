// Command listener is the baseline for the time to start a network: a Go program that only listens. It opens a
// loopback port, writes one byte to its standard output, and exits when its standard input is closed.
package main

import (
	"net"
	"os"
)

func main() {
	if err := run(); err != nil {
		_, _ = os.Stderr.WriteString("error: " + err.Error() + "\n")
		os.Exit(1)
	}
}

func run() error {
	port, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	defer port.Close()

	if _, err := os.Stdout.Write([]byte{'\n'}); err != nil {
		return err
	}

	// All listeners write to the same pipe. Close it, so that the benchmark reads EOF once every listener is ready or
	// has failed.
	if err := os.Stdout.Close(); err != nil {
		return err
	}

	_, _ = os.Stdin.Read(make([]byte, 1)) // blocks until the input is closed
	return nil
}
