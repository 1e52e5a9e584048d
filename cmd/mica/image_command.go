package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/deploy"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/daemon"
	"github.com/micacloud/mica/internal/download"
)

func imageCommand() *cobra.Command {
	c := &cobra.Command{Use: "image", Short: "Get, build, import, export and list images"}
	c.AddCommand(imageGetCommand(), imageCatalogCommand(), imageImportCommand(), imageListCommand(), imageBuildCommand(), imageUploadCommand(), imageExportCommand())
	return c
}

func imageImportCommand() *cobra.Command {
	var in adminapi.Image
	var sha512 string
	c := &cobra.Command{
		Use:   "import PATH-or-URL",
		Short: "Check the image of a disk, keep it, and make an AMI of it",
		Long: `Check the image of a disk, keep it, and make an AMI of it.

qcow2, raw, VMDK, VHD, VHDX, VDI and OVA are taken, also packed as .gz, .xz, .zst, .bz2, .zip
or .tar.gz. What a file is, is found by what it holds and not by its name.`,
		Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			source, isURL, err := imageSource(args[0])
			if err != nil {
				return err
			}
			if isURL && in.SHA256 == "" && sha512 == "" {
				return errors.New("an image from a URL needs --sha256 or --sha512: what is fetched must be what was meant")
			}
			digest, err := givenDigest(in.SHA256, sha512)
			if err != nil {
				return err
			}
			if in.Format != "" && !slices.Contains(imagestore.Formats, imagestore.Format(in.Format)) {
				return fmt.Errorf("--format %q is none of %v; leave it out to have the format found", in.Format, imagestore.Formats)
			}
			if in.Name == "" {
				in.Name = nameOfFile(source)
			}
			if !isURL && sha512 != "" {
				return fmt.Errorf("--sha512 is for URLs: compare it with what sha512sum %s prints", source)
			}
			if !isURL {
				return importImage(cmd, source, in)
			}
			return importURL(cmd, args[0], digest, in)
		},
	}
	imageFlags(c, &in)
	c.Flags().StringVar(&in.SHA256, "sha256", "", "digest that the file must have; wanted for a URL")
	c.Flags().StringVar(&sha512, "sha512", "", "the same, for a URL whose site publishes this one")
	c.Flags().StringVar(&in.Format, "format", "", "format that the disk must have: "+strings.Trim(fmt.Sprint(imagestore.Formats), "[]")+" (default: any)")
	return c
}

// givenDigest returns the digest that a flag has, if any.
func givenDigest(sha256, sha512 string) (download.Digest, error) {
	switch {
	case sha256 != "" && sha512 != "":
		return "", errors.New("--sha256 or --sha512, and not both")
	case sha256 == "" && sha512 == "":
		return "", nil
	}
	d, err := download.ParseDigest(sha256 + sha512)
	if err == nil && (d.SHA256() == "") != (sha256 == "") {
		err = errors.New("--sha256 has 64 hexadecimal digits, and --sha512 has 128")
	}
	return d, err
}

func imageFlags(c *cobra.Command, in *adminapi.Image) {
	c.Flags().StringVar(&in.Name, "name", "", "the AMI's name")
	c.Flags().StringVar(&in.Description, "description", "", "the AMI's description")
	c.Flags().StringVar(&in.Region, "region", "", "the AMI's region (default: the first)")
	c.Flags().StringVar(&in.Arch, "arch", daemon.Arch(), "architecture of its programs")
	c.Flags().StringVar(&in.BootMode, "boot-mode", "", "legacy-bios, uefi or uefi-preferred (default: what the disk looks like)")
	c.Flags().BoolVar(&in.SecureBoot, "secure-boot", false, "have its guests start only what is signed; with --boot-mode uefi")
	c.Flags().StringVar(&in.TPM, "tpm", "", "give its guests a TPM: v2.0; with --boot-mode uefi")
	c.Flags().BoolVar(&in.Public, "public", true, "let every account launch it")
}

// imageEndings are what the names of files end in that people have disks in.
var imageEndings = strings.Fields(".gz .xz .zst .bz2 .zip .tar .tgz .txz .qcow2 .img .raw .vmdk .vhd .vhdx .vdi .ova .iso")

// nameOfFile is what an image is called by its file: debian-12 for debian-12.qcow2.xz.
func nameOfFile(file string) string {
	name := path.Base(file)
	known := func(ending string) bool { return slices.Contains(imageEndings, strings.ToLower(ending)) }
	if !known(path.Ext(name)) {
		return strings.TrimSuffix(name, path.Ext(name))
	}
	for known(path.Ext(name)) && path.Ext(name) != name {
		name = strings.TrimSuffix(name, path.Ext(name))
	}
	return name
}

// imageSource returns what an argument names: a file, or the path within a URL.
func imageSource(arg string) (source string, isURL bool, err error) {
	scheme, _, found := strings.Cut(arg, "://")
	if _, err := os.Stat(arg); err == nil || !found {
		return arg, false, nil
	}
	u, err := url.Parse(arg)
	if err != nil {
		return "", false, err
	}
	if u.Scheme != "http" && u.Scheme != "https" {
		return "", false, fmt.Errorf("%s: a file, http and https can be imported, and not %s", arg, scheme)
	}
	return u.Path, true, nil
}

func importImage(cmd *cobra.Command, path string, in adminapi.Image) error {
	c, err := newAdminClient(cmd)
	if err != nil {
		return err
	}
	if in.Path, err = filepath.Abs(path); err != nil {
		return err
	}
	check := in
	if _, err := c.checkImage(cmd.Context(), &check); err != nil {
		return fmt.Errorf("import %s: %w", path, err)
	}
	return c.registerImage(cmd, path, in)
}

// checkImage has the server say what is wrong with a description before the file comes. It
// returns the AMI when the same file has the name already, and takes out of the description
// what a server of an earlier version does not know.
func (c *adminClient) checkImage(ctx context.Context, in *adminapi.Image) (ami string, err error) {
	in.Check = true
	var out struct {
		ID string `json:"image_id"`
	}
	err = c.do(ctx, http.MethodPost, "/v1/images", in, &out)
	if err != nil && strings.Contains(err.Error(), `unknown field "source"`) {
		in.Source = ""
		err = c.do(ctx, http.MethodPost, "/v1/images", in, &out)
	}
	if err != nil && strings.Contains(err.Error(), `unknown field "check"`) {
		return "", nil // a server of an earlier version says it later
	}
	return out.ID, err
}

// registerImage makes an AMI of a file that the server can read, or has in its store.
func (c *adminClient) registerImage(cmd *cobra.Command, source string, in adminapi.Image) error {
	var out struct {
		ID string `json:"image_id"`
	}
	if err := c.do(cmd.Context(), http.MethodPost, "/v1/images", in, &out); err != nil {
		return fmt.Errorf("import %s: %w", source, err)
	}
	fmt.Fprintln(cmd.OutOrStdout(), out.ID)
	c.notePublic(cmd, out.ID)
	return nil
}

// notePublic says so if every account can launch an image: that is what an import does
// unless told otherwise. The image that has the name and the contents already may be private.
func (c *adminClient) notePublic(cmd *cobra.Command, id string) {
	var all []*model.Image
	if c.do(cmd.Context(), http.MethodGet, "/v1/images", nil, &all) != nil {
		return // the import is done, and this is a remark
	}
	if slices.ContainsFunc(all, func(i *model.Image) bool { return i.ID == id && i.Public }) {
		fmt.Fprintf(cmd.ErrOrStderr(), "%s is public: every account of this cloud can launch it. Import with --public=false to keep an image to its own account\n", id)
	}
}

func imageListCommand() *cobra.Command {
	return &cobra.Command{
		Use: "list", Short: "List the images", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			var all []*model.Image
			if err := c.do(cmd.Context(), http.MethodGet, "/v1/images", nil, &all); err != nil {
				return err
			}
			t := newTable(cmd)
			t.AppendHeader(table.Row{"image", "name", "region", "state", "size", "disk", "digest"})
			for _, i := range all {
				t.AppendRow(table.Row{i.ID, i.Name, i.Region, i.State, mib(i.SizeBytes), mib(i.VirtualBytes), i.Digest[:min(12, len(i.Digest))]})
			}
			t.Render()
			return nil
		},
	}
}

func imageBuildCommand() *cobra.Command {
	var in adminapi.Image
	var only, suite string
	c := &cobra.Command{
		Use: "build debian|tiny", Short: "Build an image from this machine's own package sources, and import it",
		Args: cobra.MatchAll(cobra.ExactArgs(1), cobra.OnlyValidArgs), ValidArgs: []string{"debian", "tiny"},
		RunE: func(cmd *cobra.Command, args []string) error {
			if suite != "" && args[0] != "debian" {
				return fmt.Errorf("--suite is for debian, and not for %s", args[0])
			}
			if only != "" {
				if err := deploy.BuildImage(cmd.Context(), args[0], suite, only, cmd.ErrOrStderr()); err != nil {
					return err
				}
				fmt.Fprintln(cmd.OutOrStdout(), only)
				return nil
			}
			if in.Name == "" {
				in.Name = strings.TrimSuffix(args[0]+"-"+suite, "-")
			}
			in.Format = "qcow2"
			c, err := newAdminClient(cmd)
			if err != nil {
				return err
			}
			check := in
			check.SHA256 = strings.Repeat("0", 64) // no file is built twice, so a name that is taken stays so
			if _, err := c.checkImage(cmd.Context(), &check); err != nil {
				return err
			}
			dir, err := os.MkdirTemp(buildDir(), "mica-image-")
			if err != nil {
				return err
			}
			defer os.RemoveAll(dir)
			out := filepath.Join(dir, args[0]+".qcow2")
			if err := deploy.BuildImage(cmd.Context(), args[0], suite, out, cmd.ErrOrStderr()); err != nil {
				return err
			}
			return importImage(cmd, out, in)
		},
	}
	imageFlags(c, &in)
	c.Flags().StringVar(&only, "output", "", "write the file here and do not import it")
	c.Flags().StringVar(&suite, "suite", "", "Debian's release: bookworm, trixie, sid (default: this machine's)")
	return c
}

// buildDir is where images are built: /tmp is often in memory, and a disk takes gigabytes.
func buildDir() string {
	if dir := os.Getenv("TMPDIR"); dir != "" {
		return dir
	}
	return "/var/tmp"
}

func newTable(cmd *cobra.Command) table.Writer {
	t := table.NewWriter()
	t.SetOutputMirror(cmd.OutOrStdout())
	t.SetStyle(table.StyleLight)
	return t
}

func mib(n int64) string { return fmt.Sprintf("%d MiB", n>>20) }
