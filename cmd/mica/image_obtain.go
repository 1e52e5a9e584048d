package main

import (
	"cmp"
	"fmt"
	"net/http"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/client"
	"github.com/micacloud/mica/internal/guest/catalog"
)

// catalogVariable returns the catalog file that the environment names.
func catalogVariable() string { return os.Getenv("MICA_CATALOG") }

// isLocalOperator reports whether a client has the operator's key of a server on this machine. A profile may also belong to
// another account or another cloud.
func isLocalOperator(cmd *cobra.Command, c *awsClient) bool {
	admin, err := newAdminClient(cmd)
	var access adminapi.Access
	return err == nil && admin.do(cmd.Context(), http.MethodGet, "/v1/access", nil, &access) == nil &&
		access.AccessKey == c.keys.AccessKey
}

// getImageHere does what `mica image get` does, and returns the image's ID instead of printing it.
func getImageHere(cmd *cobra.Command, entry catalog.Image, region, arch string) (string, error) {
	var id strings.Builder
	get := &cobra.Command{} // has only the global flags, because the caller's --user or --as mean something else
	get.Flags().AddFlagSet(cmd.InheritedFlags())
	get.SetContext(cmd.Context())
	get.SetOut(&id)
	get.SetErr(cmd.ErrOrStderr())
	err := getImage(get, entry, adminapi.Image{Region: region, Arch: arch, Public: true})
	return strings.TrimSpace(id.String()), err
}

// importFromCatalog imports an image from the server's catalog, shows the progress, and returns the image's ID. The server
// reuses an import that is running or has completed. With an empty arch, the server chooses the architecture.
func (c *awsClient) importFromCatalog(cmd *cobra.Command, name, arch string) (string, error) {
	ctx := cmd.Context()
	begun, err := client.Do(ctx, c.Client, &gen.ImportImageRequest{
		Architecture:      ptr.NonZero(arch),
		TagSpecifications: client.TagSpecs("import-image-task", map[string]string{"mica:catalog": name}),
	})
	if apierr.Is(err, "MissingParameter") {
		return "", fmt.Errorf("the server's version cannot import from its catalog; run `mica image get %s` on a server", name)
	}
	if err != nil || ptr.Val(begun.Status) == "completed" {
		return ptr.Val(begun.ImageId), err
	}

	id, shown := *begun.ImportTaskId, ""
	fmt.Fprintf(cmd.ErrOrStderr(), "importing %s as task %s, which continues if you interrupt this command\n", name, id)
	var task *gen.ImportImageTask
	err = backoff.Quick.Poll(ctx, func() (bool, error) {
		out, err := client.Do(ctx, c.Client, &gen.DescribeImportImageTasksRequest{ImportTaskIds: []string{id}})
		if len(out.ImportImageTasks) == 0 {
			return false, cmp.Or(err, fmt.Errorf("task %s does not exist", id))
		}

		task = out.ImportImageTasks[0]
		line := fmt.Sprintf("%s: %s, %s%%", name, ptr.Val(task.StatusMessage), ptr.Val(task.Progress))
		if *task.Status == "active" && line != shown {
			shown = line
			fmt.Fprintln(cmd.ErrOrStderr(), line)
		}
		return *task.Status != "active", nil
	})

	switch {
	case err != nil:
		return "", err
	case *task.Status == "completed":
		return ptr.Val(task.ImageId), nil
	case ptr.Val(task.StatusMessage) == "":
		return "", fmt.Errorf("task %s was cancelled", id)
	}
	return "", fmt.Errorf("task %s: %s", id, strings.TrimPrefix(*task.StatusMessage, "ClientError: "))
}
