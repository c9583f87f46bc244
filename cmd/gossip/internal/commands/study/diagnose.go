package study

import (
	"context"
	"io"
	"io/fs"
	"os"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/plotfile"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/files/agentlog"
	"gossip/internal/model/flags"
	"gossip/internal/model/settings"
	"gossip/internal/study/diagnosis"
	"gossip/internal/study/render"
)

const diagnoseHelp = `
Find out from logs why members of a cluster cannot join, or are repeatedly declared failed (flapping). The command
reads the logs of Consul, Serf, Nomad, Loki, Mimir, Alloy, Alertmanager, Docker Swarm or another program that
uses memberlist. Give it the logs of as many agents as you can: files, directories, or - for standard input. A few
pasted error lines are enough for a likely cause.

The command gives one of these verdicts:

  wrong setup    it quotes the line that proves it, and gives the remedy
  culprits       it names the members at fault, each with its kind of trouble
  partition      it names the sides of the partition
  spread evenly  there is trouble, but no member stands out
  cannot tell    it names a likely cause, or the logs to fetch next
  healthy        no probe failed, and no error persists

Unless the setup is wrong, it then shows who declared whom failed, and a gossip simulate command that approximates
the incident.

An accusation is a probe that failed, or that was answered only over TCP. Either end of it may be at fault, so a
culprit is a member that takes part in far more accusations than chance explains, or that was down for a long time.

The logs may be text or JSON, compressed with gzip, rotated, or merged with the prefixes of journald, syslog, kubectl
logs --prefix, docker compose or grep -H. They need the level INFO, and for Alertmanager DEBUG.

The exit status is 0 for every verdict. With -o json, "verdict" has its name, and "culprits" lists the members that
are surely at fault.

`

// diagnoseOptions are the arguments and flags of diagnose.
type diagnoseOptions struct {
	diagnosis.Options
	paths    []string
	incident int // the number of the incident to show; 0 for the most important one
	figure   plotfile.ChartOptions
}

// NewDiagnose returns the command diagnose.
func NewDiagnose(c *running.Command) *cobra.Command {
	var opts diagnoseOptions
	cmd := &cobra.Command{
		Use:   "diagnose FILE_OR_DIRECTORY...",
		Short: "Find the cause in the logs of Consul, Loki and others",
		Long:  diagnoseHelp + exit.Status(),
		Example: `  gossip diagnose logs/
  gossip diagnose --plot incident.svg consul-*.log.gz
  kubectl logs -l app=loki --prefix --tail -1 | gossip diagnose -`,
		Args: cobra.ArbitraryArgs,
		PreRunE: func(_ *cobra.Command, args []string) error {
			return opts.parse(c, args)
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			return opts.run(cmd.Context(), c)
		},
		ValidArgsFunction: complete.Files(),
	}

	const maxNumber = 1_000_000
	fs := cmd.Flags()
	fs.Var(flags.Int(&opts.Members, 0, 2, maxNumber), "members",
		"number of members in the pool, if the logs do not name them all")
	fs.Var(flags.Int(&opts.incident, 0, 1, maxNumber), "incident",
		"`number` of the incident to show, if the logs have several (default: the largest with a clear verdict)")
	fs.Var(flags.Text(&opts.figure.Plot, "", syntax.FileNoun), "plot",
		"plot the timeline of the incident to this `file` (.svg, .png or .pdf)")

	settings.MarkEveryday(fs, "members", "incident", "plot")
	complete.Register(cmd, map[string]complete.Func{"plot": complete.Files(plotfile.DrawingEndings()...)})
	return cmd
}

func (o *diagnoseOptions) run(ctx context.Context, c *running.Command) error {
	logs, err := agentlog.Read(ctx, o.paths, c.In)
	if err != nil {
		return err
	}

	// Very large logs take seconds to judge, and Ctrl-C must not wait for that.
	report, err := parallel.Interruptible(ctx, func() (*diagnosis.Report, error) {
		return diagnosis.Diagnose(logs, o.Options), nil
	})
	if err != nil {
		return err
	}

	if err := o.checkMembers(report); err != nil {
		return err
	}
	if err := o.chooseIncident(report); err != nil {
		return err
	}
	if err := report.AddDraft(ctx); err != nil {
		return err
	}

	if err := c.Print(report); err != nil {
		return err
	}
	if o.figure.Plot == "" {
		return nil
	}
	if len(report.Incidents) == 0 && report.Pools[0].From.IsZero() {
		return problem.Usagef("cannot plot a timeline, because the lines have no times").WithHint("omit --plot")
	}
	return o.figure.SavePlot(c, report.Chart())
}

// isRedirected reports whether the standard input comes from a pipe or a file.
func isRedirected(in io.Reader) bool {
	file, isFile := in.(*os.File)
	if !isFile {
		return false
	}

	info, err := file.Stat()
	return err == nil && info.Mode()&fs.ModeCharDevice == 0
}

// parse refuses bad arguments before any log is read.
func (o *diagnoseOptions) parse(c *running.Command, args []string) error {
	o.paths = args
	if len(args) == 0 && isRedirected(c.In) {
		o.paths = []string{"-"}
	}

	if len(o.paths) == 0 {
		return problem.Usagef("diagnose needs the logs of some agents").
			WithHint("name their files or a directory, as in gossip diagnose logs/")
	}

	if _, err := render.FormatFromPath(o.figure.Plot); err != nil && o.figure.Plot != "" {
		return problem.Usagef("cannot plot to %q: unsupported file extension", o.figure.Plot).
			WithHint("use .svg, .png or .pdf; -o json has the data")
	}
	return o.figure.CheckPlot()
}

// checkMembers refuses a size that the logs contradict.
func (o *diagnoseOptions) checkMembers(report *diagnosis.Report) error {
	for _, incident := range report.Incidents {
		if o.Members > 0 && incident.Members > o.Members && incident.Pool == report.Pools[0].Name {
			return problem.Usagef("--members is %d, but the logs name %d members", o.Members, incident.Members).
				WithHint("give the size of the whole pool, or omit --members")
		}
	}
	return nil
}

func (o *diagnoseOptions) chooseIncident(report *diagnosis.Report) error {
	if o.incident > len(report.Incidents) {
		return problem.Usagef("there is no incident %d: the logs have %s",
			o.incident, text.Count(len(report.Incidents), "incident")).
			WithHint("omit --incident to see them")
	}

	if o.incident > 0 {
		report.Show(o.incident)
	}
	return nil
}
