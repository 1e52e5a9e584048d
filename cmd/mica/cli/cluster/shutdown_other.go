//go:build !linux

package cluster

import (
	"errors"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/maintenance"
)

func shutDownCloudOrMachine(*cobra.Command, maintenance.ShutdownRequest) error {
	return errors.New("--or-this-machine works only on a machine of the cloud")
}
