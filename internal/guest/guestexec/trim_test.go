package guestexec

import (
	"context"
	"encoding/json"
	"errors"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/micacloud/mica/internal/test/require"
)

func TestTrimChoosesTheFileSystemsOfADisk(t *testing.T) {
	answers := map[string]string{
		"guest-info": `{"supported_commands":[{"name":"guest-exec","enabled":true},{"name":"guest-exec-status","enabled":true}]}`,
		"guest-get-fsinfo": `[
			{"name":"vda1","mountpoint":"/","disk":[{"serial":"vol1"}]},
			{"name":"dm-0","mountpoint":"/it's $(here)","disk":[{"serial":"vol3"},{"serial":"QEMU_HARDDISK_vol2"}]},
			{"name":"dm-0","mountpoint":"/again","disk":[{"serial":"vol3"},{"serial":"QEMU_HARDDISK_vol2"}]}]`,
		"guest-exec":        `{"pid":1}`,
		"guest-exec-status": `{"exited":true}`,
	}
	var scripts []string
	guest := Agent(func(_ context.Context, text string) (string, error) {
		var request struct {
			Execute   string
			Arguments struct {
				Input []byte `json:"input-data"`
			}
		}
		require.NoError(t, json.Unmarshal([]byte(text), &request))
		if request.Execute == "guest-exec" {
			scripts = append(scripts, string(request.Arguments.Input))
		}
		return `{"return":` + answers[request.Execute] + `}`, nil
	})

	synctest.Test(t, func(t *testing.T) {
		require.NoError(t, guest.Trim(t.Context(), "vol2"))
		if len(scripts) != 1 || !strings.Contains(scripts[0], `fstrim -- '/it'\''s $(here)'`) {
			t.Errorf("the guest ran %q", scripts)
		}
		if err := guest.Trim(t.Context(), "vol9"); !errors.Is(err, ErrNotMounted) {
			t.Errorf("a disk without a file system: %v", err)
		}
	})
}
