package daemon

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/micacloud/mica/controlplane/adminapi"
)

const witnessSetting = "witness"

// telemetryServices are the services whose data a witness does not store.
var telemetryServices = []string{"cloudwatch", "logs"}

// joinedAsWitness reports whether the data directory records that its server is a witness.
func (c *Config) joinedAsWitness() bool {
	stored, _ := c.storedLayer() // Load has reported any error
	value := stored[witnessSetting].value
	return value != nil && value.String() == "true"
}

// settleWitness compares the setting with the data directory of a server that has joined. A witness can become an
// ordinary server. The opposite is refused, because a server may have the only copy of buckets and images.
func (c *Config) settleWitness() error {
	switch was := c.joinedAsWitness(); {
	case c.Witness && !was:
		return c.named(witnessSetting, fmt.Errorf("the server in %s is not a witness, and a witness must join as a new server. "+
			"Remove this setting, or run `mica cluster remove` for this server and start it with --join and a new token", c.DataDir))
	case was && !c.Witness:
		return c.storeSetting(witnessSetting, nil)
	}
	return nil
}

// noWitness refuses to run guests on a witness.
func (c *Config) noWitness() error {
	if !c.Witness {
		return nil
	}
	return c.named(witnessSetting, errors.New("a witness runs no instances; run `mica server` on this machine"))
}

// ownInstance returns this machine's instance ID if it is a guest of Mica or EC2. Other machines have other asset tags, or none.
func ownInstance() string {
	tag, _ := os.ReadFile("/sys/class/dmi/id/board_asset_tag")
	if id := strings.TrimSpace(string(tag)); strings.HasPrefix(id, "i-") {
		return id
	}
	return ""
}

// refuseImages keeps image files off a witness. While it leads, it still registers the images that other servers store.
func (s *serverProcess) refuseImages() {
	refusal := errors.New("this server is a witness, which stores no images; run the command on another server")
	s.operator.Import = func(_ context.Context, in adminapi.Image) (adminapi.Image, error) {
		if in.Digest != "" {
			return in, nil
		}
		return in, refusal
	}
	s.operator.Receive = func(_ context.Context, in adminapi.Image, _ io.Reader) (adminapi.Image, error) { return in, refusal }
}
