package balancer

import (
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/proto/agentpb"
)

type rewrite = agentpb.Balancer_Rewrite

func byRegex(field string, regexes ...string) *condition {
	return &condition{Field: field, Regexes: regexes}
}

func (s *site) routes(routes ...*route) {
	s.Helper()
	s.change(func(b *agentpb.Balancer) { b.Listeners[0].Routes = append(routes, to("web")) })
}

// send returns the status and body of the response to a request with headers, which are given as pairs.
func (s *site) send(host, path string, headers ...string) string {
	r, _ := http.NewRequest("GET", "http://127.0.0.1"+path, nil)
	r.Host = host
	for i := 0; i < len(headers); i += 2 {
		r.Header.Add(headers[i], headers[i+1])
	}
	answer, err := s.client.Do(r)
	if err != nil {
		return err.Error()
	}
	defer answer.Body.Close()
	body, _ := io.ReadAll(answer.Body)
	return fmt.Sprint(answer.StatusCode, " ", string(body))
}

func TestRegexConditions(t *testing.T) {
	s := newSite(t)
	s.web("a")
	const odd = `-f "$PATH" '%[src]' \x41 # } (*ACCEPT)`
	teapot := func(when ...*condition) *route { return &route{Conditions: when, Status: 418} }
	s.routes(
		teapot(byRegex("path-pattern", `^/v\d+/`, `.*\.php$`), &condition{Field: "host-header", Values: []string{"api.test"}}),
		teapot(byRegex("host-header", `^(blue|green)\.test$`)),
		teapot(&condition{Field: "http-header", Header: "X-#'$%", Regexes: []string{`^right\snow$`, regexp.QuoteMeta(odd)}}),
		teapot(byRegex("path-pattern", `^/(a+)+$|^/a*b$`), byRegex("host-header", `^slow`)),
	)
	long := strings.Repeat("x", 12_000)
	for _, c := range [][]string{
		{"418 ", "api.test", "/v12/x"}, {"200 a", "api.test", "/V12/x"}, {"200 a", "www.test", "/v12/x"}, {"200 a", "api.test", "/x?a.php"},
		{"418 ", "api.test", "/" + long + ".php"}, {"200 a", "api.test", "/" + long},
		{"418 ", "GREEN.test:80", "/"}, {"200 a", "green.test.org", "/"},
		{"418 ", "h", "/", "X-#'$%", "no", "X-#'$%", "Right now"}, {"418 ", "h", "/", "X-#'$%", odd}, {"200 a", "h", "/", "X-#'$%", ""},
		append([]string{"400 ", "h", "/"}, strings.Fields(strings.Repeat("X-#'$% no ", maxHeaderCopies+1))...),
		// The step limit ends exponential backtracking. The request must not go on to the next rule.
		{"418 ", "slow", "/aaab"}, {"500 ", "slow", "/" + strings.Repeat("a", 60) + "b"}, {"200 a", "h", "/"},
	} {
		if got := s.send(c[1], c[2], c[3:]...); got != c[0] {
			t.Errorf("%.60q: got %.60q", c, got)
		}
	}
}

// TestRewritesAgreeWithRE2 compares what a target receives with the result of Go's implementation of RE2.
func TestRewritesAgreeWithRE2(t *testing.T) {
	s := newSite(t)
	s.web("a")
	rewrites := []*rewrite{
		{Regex: `^/api/(.*)$`, Replace: `/$1`},
		{Regex: `^/dp/([A-Za-z0-9]+)/?$`, Replace: `/product?id=${1}0`},
		{Regex: `a+?`, Replace: ``},
		{Regex: `(?i)/(API|dp)(/v(\d{1,2}))?/([^/?]+)`, Replace: `/${4}/${3}/${1}`},
		{Regex: `\b(?P<key>\w+)=(\w*)`, Replace: `${2}=${1}`},
		{Regex: `\?.*|\x{100}+|[^\x00-\x{10ffff}]*z`, Replace: ``},
		{Regex: `$`, Replace: `?"'%[src]\1\x41}`},
		{Regex: `^/(?:[a-z]{2}[/i]){1,150}`, Replace: `/` + strings.Repeat("-", 1023)},
	}
	var routes []*route
	for i, r := range rewrites {
		routes = append(routes, to("web", &condition{Field: "host-header", Values: []string{fmt.Sprint("h", i)}}))
		routes[i].UrlRewrite = r
	}
	s.routes(routes...)
	for i, r := range rewrites {
		for _, url := range []string{"/", "/api/v2/users?a=1&b=2", "/dp/B07/", "/baaa/%20", "/api/"} {
			want, re := url, regexp.MustCompile(r.Regex)
			if m := re.FindStringSubmatchIndex(url); m != nil {
				want = url[:m[0]] + string(re.ExpandString(nil, r.Replace, url, m)) + url[m[1]:]
			}
			host := fmt.Sprint("h", i)
			if got := s.send(host, url, "Show", "request", scratchHeader, "/forged"); got != "200 "+host+" "+want {
				t.Errorf("%s on %s: got %.80q, want %.80q", r.Regex, url, got, want)
			}
		}
	}
}

func TestRewritesKeepTheRoute(t *testing.T) {
	s := newSite(t)
	s.web("a")
	both, broken := to("web", byRegex("host-header", `^shop-`)), to("web", &condition{Field: "path-pattern", Values: []string{"/bad*"}})
	both.HostRewrite, both.UrlRewrite = &rewrite{Regex: `^shop-(.+)\.test$`, Replace: `$1.internal`}, &rewrite{Regex: `^/`, Replace: `/new/`}
	broken.HostRewrite, broken.UrlRewrite = &rewrite{Regex: `^empty$`}, &rewrite{Regex: `^/bad(/(a+)+$|/a*b$)?`, Replace: `$1`}
	s.routes(both, &route{Conditions: []*condition{{Field: "path-pattern", Values: []string{"/new/*"}}}, Status: 418}, broken)
	for _, c := range [][3]string{
		{"200 eu.internal /new/x?q", "Shop-EU.test:80", "/x?q"}, {"200 shop-eu.org /new/", "shop-eu.org", "/"}, {"418 ", "h", "/new/x"},
		{"200 h /x", "h", "/bad/x"}, {"500 ", "h", "/badx"}, {"500 ", "h", "/bad"}, {"500 ", "empty", "/bad/x"},
		{"500 ", "h", "/bad/" + strings.Repeat("a", 60) + "b"},
	} {
		if got := s.send(c[1], c[2], "Show", "request"); got != c[0] {
			t.Errorf("%q: got %q", c, got)
		}
	}
}
