package daemon

import (
	"context"
	"errors"
	"io"
	"os"
	"strings"

	"github.com/micacloud/mica/controlplane/adminapi"
)

// telemetryServices are the services whose data a witness does not store.
var telemetryServices = []string{"cloudwatch", "logs"}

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
