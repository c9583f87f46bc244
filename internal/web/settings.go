package web

import (
	"context"
	"encoding/json"
	"net/http"
	"net/url"

	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/model/flags"
	"gossip/internal/study/scenario"
	"gossip/internal/web/form"
)

// describeSettings returns the controls for the settings in the request.
func (o Options) describeSettings(ctx context.Context, settings url.Values) (form.Form, error) {
	described, err := form.Describe(settings)
	if err != nil {
		return described, err
	}

	// The commands are made again, so that they show the name of an uploaded file instead of its temporary path.
	described.Commands, err = o.listCommands(ctx, settings)
	return described, err
}

// listCommands returns the command line of each run that the settings describe. It does not validate the settings.
func (o Options) listCommands(_ context.Context, settings url.Values) ([]string, error) {
	return form.Commands(o.Uploads.withFileNames(settings)), nil
}

// changedSettings are the settings after a control has changed; see form.Apply.
type changedSettings struct {
	Settings string   `json:"settings"` // the settings as a URL query
	Notes    []string `json:"notes,omitempty"`
}

func (o Options) changeSettings(r *http.Request) (changedSettings, error) {
	var request struct {
		Settings string `json:"settings"`
		form.Change
	}
	if err := json.NewDecoder(r.Body).Decode(&request); err != nil {
		return changedSettings{}, problem.Usagef("invalid change in the request: %v", err)
	}
	settings, err := url.ParseQuery(request.Settings)
	if err != nil {
		return changedSettings{}, problem.Usagef("invalid settings in the request: %v", err)
	}

	settings, notes, err := form.Apply(settings, request.Change)
	if err != nil {
		message := o.Uploads.hideDirectory(err.Error())
		hint := o.Uploads.hideDirectory(problem.HintOf(err))
		return changedSettings{}, problem.Usagef("%s", message).WithHint(hint)
	}
	return changedSettings{Settings: settings.Encode(), Notes: notes}, nil
}

// listFlags returns the name, the usage and the default of each setting, for the dialog "All settings".
func listFlags(*http.Request) (list []map[string]string, _ error) {
	scenario.Simulation().FlagSet.VisitAll(func(f *pflag.Flag) {
		if f.Hidden {
			return
		}
		_, usage := pflag.UnquoteUsage(f)
		usage = flags.FullUsage(usage)
		list = append(list, map[string]string{"name": f.Name, "usage": usage, "value": f.DefValue})
	})
	return list, nil
}
