package conformance

import (
	"encoding/json"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/services/servicetest/resources"
)

func init() {
	for _, line := range resources.Section("foreign") {
		name, request, _ := strings.Cut(line, " ")
		Foreign[name] = slices.Clip(Foreign[name])
		if request != "" {
			Foreign[name] = append(Foreign[name], request)
		}
		if strings.HasPrefix(name, "Describe") {
			lists = append(lists, name)
		}
	}
}

// resources gives the first account the resources of package resources. Their requests must have only simple members.
func (w World) resources(t *testing.T) {
	t.Helper()
	for _, line := range resources.Section("create") {
		request, _, _ := strings.Cut(line, " -> ")
		name, text, _ := strings.Cut(request, " ")
		var members map[string]json.RawMessage
		if err := json.Unmarshal([]byte(text), &members); err != nil {
			t.Fatalf("%s: %v", line, err)
		}

		form := url.Values{}
		for member, value := range members {
			form.Set(member, strings.Trim(string(value), `"`))
		}
		if got := w.First(name, form); got.Status != http.StatusOK {
			t.Fatalf("%s: %s", line, got.Text)
		}
	}
}
