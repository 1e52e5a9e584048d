package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/guest/catalog"
)

// catalogVariable returns the catalog file that the environment names.
func catalogVariable() string { return os.Getenv("MICA_CATALOG") }

// isLocalOperator reports whether a client has the operator's key of a server on this machine. A profile may also belong to
// another account or another cloud.
func isLocalOperator(cmd *cobra.Command, c *awsClient) bool {
	admin, err := newAdminClient(cmd)
	var access adminapi.Access
	return err == nil && admin.do(cmd.Context(), http.MethodGet, "/v1/access", nil, &access) == nil && access.AccessKey == c.key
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

// importTask is an ImportImage response, or an item of DescribeImportImageTasks.
type importTask struct {
	ID       string `xml:"importTaskId"`
	Image    string `xml:"imageId"`
	Status   string `xml:"status"`
	Message  string `xml:"statusMessage"`
	Progress string `xml:"progress"`
}

// importFromCatalog imports an image from the server's catalog, shows the progress, and returns the image's ID. The server
// reuses an import that is running or has completed. With an empty arch, the server chooses the architecture.
func (c *awsClient) importFromCatalog(cmd *cobra.Command, name, arch string) (string, error) {
	var task importTask
	err := c.ec2(cmd.Context(), "ImportImage", &task, "Architecture", arch,
		"TagSpecification.1.ResourceType", "import-image-task", "TagSpecification.1.Tag.1.Key", "mica:catalog", "TagSpecification.1.Tag.1.Value", name)
	if apierr.Is(err, "MissingParameter") {
		return "", fmt.Errorf("the server's version cannot import from its catalog; run `mica image get %s` on a server", name)
	}
	if err == nil && task.Status == "active" {
		fmt.Fprintf(cmd.ErrOrStderr(), "importing %s as task %s, which continues if you interrupt this command\n", name, task.ID)
	}
	for shown := ""; err == nil && task.Status == "active"; {
		if line := fmt.Sprintf("%s: %s, %s%%", name, task.Message, task.Progress); line != shown {
			shown = line
			fmt.Fprintln(cmd.ErrOrStderr(), line)
		}
		task, err = c.nextStatus(cmd.Context(), task.ID)
	}
	switch {
	case err != nil:
		return "", err
	case task.Status == "completed":
		return task.Image, nil
	case task.Message == "":
		return "", fmt.Errorf("task %s was cancelled", task.ID)
	}
	return "", fmt.Errorf("task %s: %s", task.ID, strings.TrimPrefix(task.Message, "ClientError: "))
}

// nextStatus returns an import task after a short pause.
func (c *awsClient) nextStatus(ctx context.Context, id string) (importTask, error) {
	select {
	case <-ctx.Done():
		return importTask{}, ctx.Err()
	case <-time.After(500 * time.Millisecond):
	}
	var out struct {
		Task importTask `xml:"importImageTaskSet>item"`
	}
	err := c.ec2(ctx, "DescribeImportImageTasks", &out, "ImportTaskId.1", id)
	return out.Task, err
}

// isRefusal reports whether the API refused a request, as opposed to a task that failed or a server that is unreachable.
func isRefusal(err error) bool {
	_, ok := errors.AsType[*apierr.Error](err)
	return ok
}
