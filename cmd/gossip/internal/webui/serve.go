package webui

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"os"
	"strings"

	"github.com/spf13/pflag"

	"gossip/cmd/gossip/internal/running"
	"gossip/internal/cluster"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/live/exporter"
	"gossip/internal/live/ui"
	"gossip/internal/model/flags"
	"gossip/internal/real/peercred"
	"gossip/internal/web"
)

// Flags are the flags of the commands that open the web UI.
type Flags struct {
	noBrowser bool
	listen    string
	OpenNodes nodecmd.OpenFlag // only gossip ui declares this flag
}

// anyPort is the default of --listen: a free port on the loopback address.
const anyPort = "127.0.0.1:0"

// AddTo declares --no-browser and --listen.
func (f *Flags) AddTo(fs *pflag.FlagSet) {
	fs.BoolVar(&f.noBrowser, "no-browser", false, "print the URL of the web UI without opening a browser")
	fs.Var(flags.New(&f.listen, anyPort, "address", readLoopback, strings.Clone), "listen",
		"loopback `address` to serve the web UI on, as HOST:PORT; port 0 picks a free port")
}

// Given reports whether --no-browser or --listen differs from its default.
func (f *Flags) Given() bool { return f.noBrowser || f.listen != anyPort }

// readLoopback parses an address that only this machine can reach. The restriction matters because a user of the web
// UI can start programs.
func readLoopback(text string) (string, error) {
	host, _, err := net.SplitHostPort(text)
	if err != nil {
		return "", errors.New("it must be HOST:PORT, such as 127.0.0.1:8080")
	}

	addr, err := netip.ParseAddr(host)
	isLoopback := host == "localhost" || (err == nil && addr.IsLoopback())
	if !isLoopback {
		return "", errors.New("it must be a loopback address, such as 127.0.0.1:8080; " +
			"to reach the web UI from another machine, use ssh -L 8080:127.0.0.1:8080")
	}
	return text, nil
}

// Open serves the web UI until ctx ends, and opens it in a browser, with the given query in its URL. It fills in
// page.Token and page.Uploads.
func (f *Flags) Open(ctx context.Context, c *running.Command, page web.Options, query url.Values) error {
	dir, err := c.FindStateDir()
	if err != nil {
		return err
	}
	if dir.Executable, err = os.Executable(); err != nil { // the web UI runs commands
		return err
	}

	page.Token = rand.Text()
	page.Uploads = new(web.Uploads)
	defer page.Uploads.Remove()
	options := ui.Options{Page: page, StateDir: dir, Network: c.Network}
	if options.OpenNodes, err = f.OpenNodes.OnLoopback(c.Getenv); err != nil {
		return err
	}

	listener, err := nodecmd.Listen(ctx, f.listen)
	if err != nil {
		return err
	}

	// Accept only connections of the user who runs this command. The token alone is not enough, because other users of
	// the machine have two ways to obtain it. They can read the URL in the browser's command line. They can also listen
	// on another port, because a browser sends the cookie with the token to all ports of a host.
	//
	// On a system that cannot identify callers, the token is the only protection.
	canIdentifyCallers := peercred.Check(listener) == nil
	if canIdentifyCallers {
		listener = peercred.OwnerListener{Listener: listener}
	}

	address := fmt.Sprintf("http://%s/?token=%s&%s", listener.Addr(), page.Token, query.Encode())
	address = strings.TrimSuffix(address, "&") // the query may be empty
	if err := f.announce(c, address); err != nil {
		return errors.Join(err, listener.Close())
	}

	mux := MetricsMux(dir, c.Network)
	mux.Handle("/", ui.NewHandler(options))
	return Serve(ctx, listener, mux)
}

// announce prints the URL of the web UI, and opens it in a browser unless --no-browser was given.
func (f *Flags) announce(c *running.Command, address string) error {
	if c.WantsJSON() {
		fmt.Fprintf(c.Out, "{\"url\":%q}\n", address)
	} else {
		fmt.Fprintln(c.Out, "The web UI is at", address)
	}
	if err := c.Flush(); err != nil {
		return err
	}

	if !f.noBrowser {
		go func() {
			if err := openBrowser(address, c.Getenv); err != nil {
				fmt.Fprintf(c.Err, "cannot open a browser (%v); open the URL manually\n", err)
			}
		}()
	}
	return nil
}

// MetricsMux returns a router that has the page /metrics of a network.
func MetricsMux(dir cluster.StateDir, network string) *http.ServeMux {
	mux := http.NewServeMux()
	mux.Handle("GET /metrics", exporter.Handler(dir, network))
	return mux
}

// Serve answers requests until ctx ends, which is not an error. The end of ctx also cancels the requests in progress,
// such as a run in real processes.
func Serve(ctx context.Context, listener net.Listener, handler http.Handler) error {
	server := http.Server{Handler: handler, BaseContext: func(net.Listener) context.Context { return ctx }}
	shutDown := make(chan error, 1)
	context.AfterFunc(ctx, func() { shutDown <- server.Shutdown(context.Background()) })

	err := server.Serve(listener)
	if ctx.Err() == nil { // the server has failed
		return err
	}
	return <-shutDown // Serve returns as soon as the shutdown begins, so wait for its end
}
