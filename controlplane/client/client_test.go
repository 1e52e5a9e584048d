package client

import (
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// The tests of package gentest compare the encoding of every action with botocore's.

// scripted returns a client whose responses are "STATUS BODY" in turn, or a lost connection for "". It records the forms.
func scripted(responses ...string) (*Client, *[]url.Values) {
	var sent []url.Values
	return &Client{Send: func(_ *http.Request, _ string, body []byte) (*http.Response, error) {
		form, _ := url.ParseQuery(string(body))
		sent = append(sent, form)

		status, text, _ := strings.Cut(responses[min(len(sent), len(responses))-1], " ")
		code, err := strconv.Atoi(status)
		if err != nil {
			return nil, io.ErrUnexpectedEOF
		}
		return &http.Response{StatusCode: code, Body: io.NopCloser(strings.NewReader(text))}, nil
	}}, &sent
}

func failure(status, code string) string {
	return status + " <Response><Errors><Error><Code>" + code + "</Code></Error></Errors></Response>"
}

func TestRetries(t *testing.T) {
	for _, c := range []struct {
		name      string
		responses []string
		tries     int
		code      string
		refused   bool
	}{
		{"throttled, lost, then done", []string{failure("503", "RequestLimitExceeded"), "", "200 <R/>"}, 3, "", false},
		{"a refusal", []string{failure("400", "InvalidAMIID.NotFound")}, 1, "InvalidAMIID.NotFound", true},
		{"no capacity", []string{failure("500", "InsufficientInstanceCapacity")}, 1, "InsufficientInstanceCapacity", true},
		{"a proxy without a server", []string{"502 no upstream"}, 8, "BadGateway", false},
		{"a wrong address", []string{""}, 2, "error", false},
		{"another web server", []string{"200 welcome"}, 1, "error", false},
	} {
		synctest.Test(t, func(t *testing.T) {
			client, sent := scripted(c.responses...)
			err := Call(t.Context(), client, &gen.RunInstancesRequest{})
			if len(*sent) != c.tries || (err == nil) != (c.code == "") || Refused(err) != c.refused ||
				(err != nil && c.code != "error" && !apierr.Is(err, c.code)) {
				t.Errorf("%s: %v after %d tries", c.name, err, len(*sent))
			}
			if first, last := (*sent)[0].Get("ClientToken"), (*sent)[len(*sent)-1].Get("ClientToken"); first == "" || first != last {
				t.Errorf("%s: the client tokens are %q and %q", c.name, first, last)
			}
		})
	}
}

func TestAllReadsEveryPage(t *testing.T) {
	page := func(id, token string) string {
		return "200 <R><reservationSet><item><instancesSet><item><instanceId>" + id + "</instanceId><later/></item></instancesSet></item>" +
			"</reservationSet><nextToken>" + token + "</nextToken></R>"
	}
	client, sent := scripted(page("i-1", "more"), page("i-2", ""))

	all, err := client.Instances(t.Context(), Filter("tag:Name", Literal("a*")))
	if err != nil || len(all) != 2 || *all[1].InstanceId != "i-2" {
		t.Fatalf("%v, %v", all, err)
	}
	if second := (*sent)[1]; second.Get("NextToken") != "more" || second.Get("Filter.1.Value.1") != `a\*` {
		t.Errorf("the second request is %v", second)
	}
}
