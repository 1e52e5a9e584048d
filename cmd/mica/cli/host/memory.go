package host

import (
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/internal/base/ptr"
)

// showMemoryUse prints how much of the promised memory the guests really use, and the host's swap.
func showMemoryUse(w io.Writer, h *adminapi.HostView) {
	if load := ptr.Val(h.Load); load.GuestResident != nil {
		resident, swapped := int64(*load.GuestResident)>>20, int64(ptr.Val(load.GuestSwapped))>>20
		cli.Detail(w, "guests use", fmt.Sprintf("%d MiB promised, %d MiB resident, %d MiB swapped", h.UsedMemoryMiB, resident, swapped))
	}

	if h.Swap.Reported {
		cli.Detail(w, "swap", fmt.Sprintf("%d MiB", h.Swap.MiB))
	}
	for _, warning := range h.SwapWarnings {
		cli.Detail(w, "warning", warning)
	}
}

// warnOfSwap prints what is wrong with a host's swap.
func warnOfSwap(cmd *cobra.Command, host string) error {
	h, err := cli.Get[adminapi.HostDetail](cmd, hostPath(host))
	if err != nil {
		return fmt.Errorf("the ratio is set, but the host's swap was not checked: %w", err)
	}

	for _, warning := range h.SwapWarnings {
		cmd.PrintErrf("Warning: %s: %s.\n", h.Name, warning)
	}
	return nil
}
