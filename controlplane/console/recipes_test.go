package console

import (
	"context"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/store"
)

// recipeConsole returns a console that calls before ahead of each call of the API, and a function that runs a recipe.
func recipeConsole(t *testing.T, before func()) (
	*servicetest.Cloud, func(ctx context.Context, name, options string) *httptest.ResponseRecorder,
) {
	cloud := servicetest.New(t, nil)
	address, _ := url.Parse(cloud.URL)
	api := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		before()
		httputil.NewSingleHostReverseProxy(address).ServeHTTP(w, r)
	})
	preview := services.Preview{Registry: services.New(services.Config{}).Registry}
	c := New(Config{API: api, DB: cloud.DB, Preview: preview, Log: slog.New(slog.DiscardHandler)})

	who := &session{
		Temporary: auth.Temporary{AccessKey: "AK" + servicetest.Account, Secret: "secret"},
		Account:   servicetest.Account,
	}
	return cloud, func(ctx context.Context, name, options string) *httptest.ResponseRecorder {
		w, signedIn := httptest.NewRecorder(), context.WithValue(ctx, sessionKey{}, who)
		r := httptest.NewRequestWithContext(signedIn, http.MethodPost, cloud.URL, strings.NewReader(options))
		r.SetPathValue("region", servicetest.Region)
		c.serveRecipe(c.allRecipes()[name])(w, r)
		return w
	}
}

func TestClosingThePageLeavesAWholeVPCOrNone(t *testing.T) {
	for zones, want := range map[string]int{`"eu-central-1a"`: 2, `"eu-central-1a", "nowhere"`: 0} {
		ctx, closePage := context.WithCancel(t.Context())
		calls := 0
		cloud, run := recipeConsole(t, func() {
			calls++
			if calls == 4 {
				closePage()
			}
		})
		count := func() (vpcs, subnets int) {
			v := cloud.DB.Stale()
			return len(slices.Collect(store.VPCs.List(v))), len(slices.Collect(store.Subnets.List(v)))
		}
		vpcsBefore, subnetsBefore := count()

		w := run(ctx, "vpc",
			`{"name": "shop", "cidr": "10.0.0.0/16", "public": true, "private": true, "zones": [`+zones+`]}`)
		closePage()
		if vpcs, subnets := count(); vpcs-vpcsBefore != min(want, 1) || subnets-subnetsBefore != want {
			t.Errorf("%s: %d new VPCs and %d new subnets: %s", zones, vpcs-vpcsBefore, subnets-subnetsBefore, w.Body)
		}
	}
}

func TestRecipeAnswers(t *testing.T) {
	_, run := recipeConsole(t, func() {})
	launch := `{"group": {"name": "launch-a", "description": "a"},
		"form": "InstanceType=t3.nano&MinCount=1&MaxCount=1&ImageId=`
	for _, c := range []struct{ recipe, options, want string }{
		{"launch", launch + `ami-0000000000000000a"}`,
			`"code":"InvalidAMIID.NotFound","message":"cannot launch: The image`},
		{"launch", launch + servicetest.Image + `"}`, `"ids":["i-`},
		{"internet-gateway", `{}`, `"calls":["Action=CreateInternetGateway`},
		{"subnet", `[`, "not valid JSON"},
		{"vpn", strings.Repeat(" ", maxRecipe+1), "too large"},
	} {
		w := run(t.Context(), c.recipe, c.options)
		if got := w.Body.String(); !strings.Contains(got, c.want) || strings.Contains(got, "ClientToken") {
			t.Errorf("%s: got %s, want %s", c.recipe, got, c.want)
		} else if strings.Contains(got, "NotFound") && w.Header().Get("X-Amzn-Requestid") == "" {
			t.Errorf("%s: the refusal has no request ID", c.recipe)
		}
	}
}

func TestRecipesOfAnAccountAreLimited(t *testing.T) {
	arrived, proceed := make(chan bool, recipesAtOnce+1), make(chan bool)
	_, run := recipeConsole(t, func() {
		arrived <- true
		<-proceed
	})
	var running sync.WaitGroup
	for range recipesAtOnce {
		running.Go(func() { run(t.Context(), "internet-gateway", "{}") })
		<-arrived
	}

	refused := run(t.Context(), "internet-gateway", "{}")
	close(proceed)
	running.Wait()
	if later := run(t.Context(), "internet-gateway", "{}"); refused.Code != http.StatusTooManyRequests ||
		later.Code == refused.Code {
		t.Errorf("at the limit: %s; afterwards: %s", refused.Body, later.Body)
	}
}
