package web

import (
	"encoding/json"
	"net/http"
	"net/url"

	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/model/flags"
	"gossip/internal/study/scenario"
	"gossip/internal/web/form"
)

// readSettings returns the settings of a request, which are the form in its body.
func readSettings(r *http.Request) (url.Values, error) {
	if err := r.ParseForm(); err != nil {
		return nil, problem.Usagef("invalid settings in the request: %v", err)
	}
	return r.PostForm, nil
}

// describeSettings returns the controls for the settings in the request.
func (o Options) describeSettings(r *http.Request) (form.Form, error) {
	settings, err := readSettings(r)
	if err != nil {
		return form.Form{}, err
	}
	described, err := form.Describe(settings)
	if err != nil {
		return form.Form{}, err
	}

	// The commands are made again, so that they show the name of an uploaded file instead of its temporary path.
	described.Commands = form.Commands(o.Uploads.withFileNames(settings))
	return described, nil
}

// listCommands returns the command line of each run that the request describes. It does not validate the settings.
func (o Options) listCommands(r *http.Request) ([]string, error) {
	settings, err := readSettings(r)
	if err != nil {
		return nil, err
	}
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
