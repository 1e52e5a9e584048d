package instancesnapshot

import (
	"context"
	"slices"
	"testing"
)

func TestACloneDoesNotAskForTheDevicesOfItsSource(t *testing.T) {
	empty := Client{EC2: func(context.Context, string, any, ...string) error { return nil }}
	p := &Clone{name: "copy", source: &instance{Tags: tagSet{{"mica:devices", "zigbee"}, {"team", "home"}}}}
	if err := empty.readSettings(t.Context(), p); err != nil {
		t.Fatal(err)
	}
	if params := p.launchParams("ami-1", nil); slices.Contains(params, "zigbee") || !slices.Contains(params, "home") {
		t.Errorf("the clone is launched with %q", params)
	}
}
