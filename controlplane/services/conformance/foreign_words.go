package conformance

import (
	"cmp"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// fill replaces the placeholders in a request with their values in things.
func fill(t *testing.T, request string, things map[string]string) url.Values {
	t.Helper()
	form, err := url.ParseQuery(placeholder.ReplaceAllStringFunc(request, func(p string) string {
		if things[p] == "" {
			t.Fatalf("%s: there is no %s", request, p)
		}
		return url.QueryEscape(things[p])
	}))
	if err != nil {
		t.Fatal(err)
	}
	return form
}

// unowned returns things with the other account's values replaced by nonexistent IDs, names and an account of the same
// form. Resources that are shared with the caller stay.
func unowned(things map[string]string) map[string]string {
	out := maps.Clone(things)
	for p, thing := range things {
		prefix, _, isID := cutLast(thing, "-")
		switch {
		case strings.HasPrefix(p, "{own:") || p == "{shared}":
		case p == "{account}":
			out[p] = "999999999999"
		case p == "{fleet}" || p == "{sfr}":
			out[p] = strings.Trim(p, "{}") + "-0fedcba9-8765-4321-8fed-cba987654321"
		case isID && someID.MatchString(thing):
			out[p] = prefix + "-0fedcba9876543210"
		default:
			out[p] = "nobodys"
		}
	}
	return out
}

func cutLast(s, sep string) (before, after string, found bool) {
	if i := strings.LastIndex(s, sep); i >= 0 {
		return s[:i], s[i+len(sep):], true
	}
	return s, "", false
}

var requestID = regexp.MustCompile(`(?i)<requestid>[^<]*</requestid>`)

// words returns a response's text without its request ID, and with the request's values replaced by their parameter
// names.
func words(a Answer, form url.Values) string {
	text := requestID.ReplaceAllString(a.Text, "")
	names := slices.SortedFunc(maps.Keys(form), func(a, b string) int { // longest value first: one may be in another
		return cmp.Or(cmp.Compare(len(form.Get(b)), len(form.Get(a))), cmp.Compare(a, b))
	})
	for _, name := range names {
		if v := form.Get(name); len(v) >= 3 {
			text = strings.ReplaceAll(text, v, "{"+name+"}")
		}
	}
	return text
}

// full returns the insufficient capacity errors that the second account gets when it asks for more than any host has.
func (w World) full(t *testing.T) (out []string) {
	t.Helper()
	zone := zoneName.FindStringSubmatch(w.Second("DescribeSubnets", url.Values{}).Text)[1]
	for action, form := range map[string]url.Values{
		"RunInstances":              {"ImageId": {w.Shared}, "InstanceType": {"r5.24xlarge"}, "MinCount": {"20"}, "MaxCount": {"20"}},
		"CreateCapacityReservation": {"AvailabilityZone": {zone}, "InstanceType": {"r5.24xlarge"}, "InstancePlatform": {"Linux/UNIX"}, "InstanceCount": {"20"}},
		"AllocateHosts":             {"AvailabilityZone": {zone}, "InstanceType": {"r5.24xlarge"}, "Quantity": {"20"}},
	} {
		got := w.Second(action, form)
		if !strings.HasPrefix(got.Code, "Insufficient") {
			t.Errorf("%s of what no host has room for: %d %s", action, got.Status, got.Text)
		}
		out = append(out, words(got, form))
	}
	slices.Sort(out)
	return out
}

// sharing checks that an account with launch permission on an image cannot see which other accounts have that
// permission.
func (w World) sharing(t *testing.T) {
	t.Helper()
	const third = "333333333333"
	if got := w.First("ModifyImageAttribute", url.Values{"ImageId": {w.Shared}, "LaunchPermission.Add.1.UserId": {third}}); got.Status != http.StatusOK {
		t.Fatal(got.Text)
	}
	asked := url.Values{"ExecutableBy.1": {third}}
	if got := w.First("DescribeImages", asked); !strings.Contains(got.Text, w.Shared) {
		t.Errorf("the owner does not see whom an image is shared with: %s", got.Text)
	}
	if got := w.Second("DescribeImages", asked); strings.Contains(got.Text, w.Shared) {
		t.Errorf("another account learns whom an image is shared with: %s", got.Text)
	}
}
