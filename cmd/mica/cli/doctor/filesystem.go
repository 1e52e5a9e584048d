package doctor

import (
	"fmt"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/hostagent/host/doctor"
)

// fileSystemChecks reports the file systems that do not serve their clients, or are nearly full.
func fileSystemChecks(all []adminapi.FileSystemView) []doctor.Check {
	if len(all) == 0 {
		return nil
	}

	var problems []string
	for _, f := range all {
		if f.Problem != "" {
			problems = append(problems, f.ID+": "+cli.Printable(f.Problem))
		} else if f.UsedBytes > int64(f.SizeGiB)<<30/10*9 {
			problems = append(problems, fmt.Sprintf("%s of account %s is nearly full, and needs a larger tag mica:size", f.ID, f.Account))
		}
	}
	return verdict("file systems", cli.Counted(len(all), "file system")+" without a problem", problems, "see docs/how-to/file-systems.md")
}
