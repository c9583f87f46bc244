package main

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"net/url"
	"os"
	"strconv"
	"strings"

	"github.com/spf13/pflag"
	"golang.org/x/sys/unix"

	"gossip/internal/human"
	"gossip/internal/problem"
)

// pageFlags are the flags of the commands that open the page.
type pageFlags struct {
	noBrowser bool
	listen    string
}

const anyPort = "127.0.0.1:0"

func (p *pageFlags) addTo(flags *pflag.FlagSet) {
	flags.BoolVar(&p.noBrowser, "no-browser", false, "only print the address of the page")
	flags.Var(human.NewFlag(&p.listen, anyPort, "address", readLoopback, strings.Clone), "listen",
		"of the page; port 0 is any free one")
}

func (p *pageFlags) given() bool { return p.noBrowser || p.listen != anyPort }

// readLoopback reads an address that only this machine can reach: who uses the page can start programs.
func readLoopback(text string) (string, error) {
	host, _, err := net.SplitHostPort(text)
	if err != nil {
		return "", errors.New("it must be host:port, like 127.0.0.1:8080")
	}
	if addr, err := netip.ParseAddr(host); host != "localhost" && (err != nil || !addr.IsLoopback()) {
		return "", errors.New("the page is for this machine, so it must be like 127.0.0.1:8080; " +
			"ssh -L 8080:127.0.0.1:8080 leads there from another one")
	}
	return text, nil
}

// open shows the page with these settings until Ctrl-C. It returns only if that fails. trace is the name of a
// file that the page can replay, or "".
func (p *pageFlags) open(ctx context.Context, c *cli, trace string, settings url.Values) error {
	listener, err := listen(ctx, p.listen)
	if err != nil {
		return err
	}
	return runWebProgram(c, listener, "-page", "-settings="+settings.Encode(), "-trace="+trace,
		"-browser="+strconv.FormatBool(!p.noBrowser), "-json="+strconv.FormatBool(c.wantsJSON()))
}

// runWebProgram lets gossip-web take the place of this process. It stands beside this program, or on the
// PATH. listener may be nil.
func runWebProgram(c *cli, listener net.Listener, args ...string) error {
	const name = "gossip-web"
	own, err := os.Executable()
	if err != nil {
		return err
	}
	dir, err := c.findStateDir()
	if err != nil {
		return err
	}
	program, err := dir.FindProgram(name)
	if err != nil {
		return problem.Wrap(err, "serve the page and the metrics")
	}
	common := []string{name, "-state-dir=" + dir.Path, "-network=" + c.network, "-gossip=" + own}
	args = append(common, args...)
	if listener != nil {
		file, err := listener.(*net.TCPListener).File()
		if err == nil {
			_, err = unix.FcntlInt(file.Fd(), unix.F_SETFD, 0) // so that it stays open
		}
		if err != nil {
			return problem.Wrap(err, "hand over the port")
		}
		args = append(args, "-listener="+strconv.Itoa(int(file.Fd())))
	}
	if err := c.out.Flush(); err != nil {
		return err
	}
	return unix.Exec(program, args, os.Environ())
}
