package main

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/guest/catalog"
	"github.com/micacloud/mica/internal/net/download"
)

// firstAnswer is how long a site may take to send its list of checksums, which is a few
// kilobytes: where there is no internet that is known soon.
const firstAnswer = 10 * time.Second

// catalogFlag says where more images are listed.
func catalogFlag(c *cobra.Command, file *string) {
	c.Flags().StringVar(file, "catalog", catalogVariable(), "YAML `file` that extends or replaces the image catalog "+
		"(default: MICA_CATALOG, or "+catalog.DefaultFile+" if it exists)")
}

// loadCatalog reads the catalog with a file, or else with the file that the server's settings name.
func loadCatalog(cmd *cobra.Command, file string) (catalog.Catalog, error) {
	if cfg, err := loadConfig(cmd); err == nil { // the catalog is also useful to users who cannot read the settings
		file = cmp.Or(file, cfg.Catalog)
	}
	return catalog.Open(file)
}

func imageCatalogCommand() *cobra.Command {
	var file string
	c := &cobra.Command{
		Use: "catalog", Short: "List the images that mica image get can download", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			list, err := loadCatalog(cmd, file)
			if err != nil {
				return err
			}
			if wantsJSON(cmd) {
				return printList(cmd, list)
			}
			t := newTable(cmd)
			t.AppendHeader(table.Row{"name", "system", "arch", "log in as", "from"})
			for _, i := range list {
				t.AppendRow(table.Row{i.Name, i.Title, strings.Join(i.Architectures(), ", "), i.User, i.Site()})
			}
			t.Render()
			return nil
		},
	}
	catalogFlag(c, &file)
	return withJSON(c)
}

func imageGetCommand() *cobra.Command {
	var in adminapi.Image
	var file string
	c := &cobra.Command{
		Use: "get NAME", Short: "Download a distribution's official cloud image and import it as an AMI", Args: cobra.ExactArgs(1),
		Long: "Download a distribution's official cloud image, verify it against the published checksums, and register it as\n" +
			"an AMI. `mica image catalog` lists the available names.",
		Example: "  mica image get debian/13\n  mica image get fedora",
		RunE: func(cmd *cobra.Command, args []string) error {
			list, err := loadCatalog(cmd, file)
			if err != nil {
				return err
			}
			image, err := list.Find(args[0])
			if err != nil {
				return err
			}
			return getImage(cmd, image, in)
		},
	}
	imageFlags(c, &in)
	catalogFlag(c, &file)
	return c
}

// getImage makes an AMI of what a distribution publishes now. Mica's own state is looked at
// first, then the list of checksums, and then the image is fetched if it is not there yet.
func getImage(cmd *cobra.Command, image catalog.Image, in adminapi.Image) error {
	c, err := newAdminClient(cmd)
	if err != nil {
		return err
	}
	c.completeArch(cmd.Context(), &in)
	source, err := image.For(in.Arch)
	if err != nil {
		return err
	}
	named := in.Name != ""
	if !named {
		in.Name = image.ImageName()
	}
	if in.Description == "" {
		in.Description = image.Description()
	}
	check := in
	if _, err := c.checkImage(cmd.Context(), &check); err != nil {
		return err
	}
	sums, err := newGetter(cmd).Small(cmd.Context(), source.Checksums, firstAnswer)
	if err != nil {
		return fmt.Errorf("cannot download the checksums from %s: %w; use `mica image build debian` to build an image from this machine's package "+
			"sources, or `mica image import` to import a file", image.Site(), err)
	}
	digest, err := source.Digest(sums)
	if err != nil {
		return err
	}
	if !named {
		if in.Name, err = c.freeName(cmd.Context(), in.Name, digest); err != nil {
			return err
		}
	}
	fmt.Fprintf(cmd.ErrOrStderr(), "downloading %s from %s\n", in.Name, source.URL)
	if err := importURL(cmd, source.URL, digest, in); err != nil {
		return err
	}
	c.rememberUser(cmd, in.Name, image.User)
	fmt.Fprintf(cmd.ErrOrStderr(), "log in as %s\n", image.User)
	if image.Note != "" {
		fmt.Fprintf(cmd.ErrOrStderr(), "%s: %s\n", image.Title, image.Note)
	}
	return nil
}

// freeName returns the name, or one with the digest's beginning when an image of another file
// has it, such as the system's last release: so an image that is there already is found again.
func (c *adminClient) freeName(ctx context.Context, name string, digest download.Digest) (string, error) {
	var all []*model.Image
	if err := c.do(ctx, http.MethodGet, "/v1/images", nil, &all); err != nil {
		return "", err
	}
	for _, i := range all {
		if i.Name == name && i.State == "available" && i.Source != string(digest) {
			return name + "-" + digest.Hex()[:8], nil
		}
	}
	return name, nil
}
