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

// fill puts things in the places of a request.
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

// unowned are things with the other account's replaced by some that nobody has: ids of the
// same kind, names, an account. What is shared with the caller stays.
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

// words are an answer without its request's id, and with the values that it was asked for
// replaced by the names of their parameters.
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

// full are the second account's refusals for want of room: more than any host has.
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

// sharing: who may launch an image is not told to the others who may.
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
