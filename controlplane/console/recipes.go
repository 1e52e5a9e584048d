package console

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/recipe"
	"github.com/micacloud/mica/internal/aws/apierr"
)

const (
	// recipeLimit is how long a recipe's steps may take. The undo has its own limit.
	recipeLimit = 2 * time.Minute
	// recipesAtOnce is how many recipes an account may run on one server.
	recipesAtOnce = 4
	// maxRecipe is the size limit of a recipe's options. It has room for the largest user data, encoded twice.
	maxRecipe = 128 << 10
)

// recipeFunc runs a recipe with its options in JSON.
type recipeFunc func(ctx context.Context, api *client.Client, options []byte) (any, error)

// allRecipes returns the recipes by the names in their routes.
func (c *Console) allRecipes() map[string]recipeFunc {
	return map[string]recipeFunc{
		"launch":           fromJSON(c.launch),
		"vpc":              fromJSON(recipe.CreateVPC),
		"subnet":           fromJSON(recipe.CreateSubnet),
		"internet-gateway": fromJSON(recipe.CreateInternetGateway),
		"nat-gateway":      fromJSON(recipe.CreateNATGateway),
		"vpn":              fromJSON(recipe.CreateVPN),
		"vpn-link":         fromJSON(recipe.CreateLink),
		"vpn-unlink":       fromJSON(recipe.DeleteLinkByID),
	}
}

func fromJSON[Options, Result any](
	run func(context.Context, *client.Client, Options, func(string)) (Result, error),
) recipeFunc {
	return func(ctx context.Context, api *client.Client, text []byte) (any, error) {
		var options Options
		if err := json.Unmarshal(text, &options); err != nil {
			return nil, fmt.Errorf("the request is not valid JSON: %w", err)
		}
		return run(ctx, api, options, nil)
	}
}

// serveRecipe runs a recipe as the request's user. It answers with the result, and with the forms of the calls that
// changed something, from which the page shows the equivalent commands.
func (c *Console) serveRecipe(run recipeFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		options, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxRecipe))
		if err != nil {
			http.Error(w, "The request is too large or incomplete.", http.StatusRequestEntityTooLarge)
			return
		}
		account := of(r).Account
		if !c.recipes.begin(account) {
			refuse(w, apierr.WithStatus(http.StatusTooManyRequests, "RequestLimitExceeded",
				"Your account is running %d other operations. Try again when they have finished.", recipesAtOnce))
			return
		}
		defer c.recipes.end(account)

		// A browser that goes away does not stop the recipe. The recipe's limits replace that of a response.
		ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), recipeLimit)
		defer cancel()
		_ = http.NewResponseController(w).SetWriteDeadline(time.Time{}) // without deadlines there is none to lift

		api := c.retrying(r)
		calls := recordChanges(api)
		result, err := run(ctx, api, options)
		_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(time.Minute))
		if err == nil {
			answer(w, map[string]any{"result": result, "calls": *calls})
			return
		}

		if r.Context().Err() != nil { // nobody else learns what was left
			c.cfg.Log.Warn("a web console operation failed after its page was closed", "account", account, "err", err)
		}
		refuse(w, err)
	}
}

// recordChanges collects the forms of a client's successful calls of EC2, except those that only read.
func recordChanges(api *client.Client) *[]string {
	forms, send := []string{}, api.Send
	api.Send = func(r *http.Request, service string, body []byte) (*http.Response, error) {
		response, err := send(r, service, body)
		if err != nil || service != "ec2" || response.StatusCode != http.StatusOK {
			return response, err
		}

		if form, _ := url.ParseQuery(string(body)); !strings.HasPrefix(form.Get("Action"), "Describe") {
			form.Del("ClientToken") // with the token, the equivalent command would do nothing
			forms = append(forms, form.Encode())
		}
		return response, nil
	}
	return &forms
}

// runningRecipes counts the recipes of each account.
type runningRecipes struct {
	mu    sync.Mutex
	count map[string]int
}

// begin reports whether an account may run another recipe. If so, the caller must call end.
func (running *runningRecipes) begin(account string) bool {
	running.mu.Lock()
	defer running.mu.Unlock()
	if running.count[account] == recipesAtOnce {
		return false
	}
	running.count[account]++
	return true
}

func (running *runningRecipes) end(account string) {
	running.mu.Lock()
	defer running.mu.Unlock()
	running.count[account]--
	if running.count[account] == 0 {
		delete(running.count, account)
	}
}

// PageLaunch has RunInstances as a form, which the page also sends for its plan.
type PageLaunch struct {
	recipe.LaunchOptions
	Form string `json:"form"`
}

// Launched is the result of a launch.
type Launched struct {
	IDs     []string `json:"ids"`
	Unnamed string   `json:"unnamed"` // why not all instances have their own name
}

func (c *Console) launch(
	ctx context.Context, api *client.Client, o PageLaunch, progress func(string),
) (out Launched, _ error) {
	form, err := url.ParseQuery(o.Form)
	if err != nil {
		return out, err
	}
	form.Set("Action", "RunInstances")
	request, err := c.cfg.Preview.Decode("ec2", form)
	if err != nil {
		return out, err
	}
	o.Request = request.(*gen.RunInstancesRequest)

	all, err := recipe.Launch(ctx, api, o.LaunchOptions, progress)
	for _, i := range all {
		out.IDs = append(out.IDs, *i.InstanceId)
	}
	if err != nil && len(all) > 0 {
		out.Unnamed, err = err.Error(), nil
	}
	return out, err
}

// planVPC answers with the subnets that the wizard would create.
func planVPC(w http.ResponseWriter, r *http.Request) {
	var o recipe.VPCOptions
	err := json.NewDecoder(http.MaxBytesReader(w, r.Body, 4<<10)).Decode(&o)
	subnets, invalid := o.Subnets()
	if err = cmp.Or(err, invalid); err != nil {
		refuse(w, err)
		return
	}
	answer(w, subnets)
}
