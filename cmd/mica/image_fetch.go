package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"strings"
	"sync/atomic"
	"time"

	"github.com/spf13/cobra"
	"github.com/vbauerster/mpb/v8"
	"github.com/vbauerster/mpb/v8/decor"
	"golang.org/x/term"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/internal/net/download"
)

// importURL makes an AMI of what a URL has. All that can be wrong without the file is found
// before it is fetched, and the file goes straight into the server's image store.
func importURL(cmd *cobra.Command, source string, digest download.Digest, in adminapi.Image) error {
	c, err := newAdminClient(cmd)
	if err != nil {
		return err
	}
	c.completeArch(cmd.Context(), &in)
	in.Source, in.SHA256 = string(digest), digest.SHA256()
	check := in
	if check.Format == "" && strings.HasSuffix(source, ".qcow2") {
		check.Format = "qcow2"
	}
	ami, err := c.checkImage(cmd.Context(), &check)
	if err != nil {
		return fmt.Errorf("import %s: %w", source, err)
	}
	if ami != "" {
		fmt.Fprintln(cmd.ErrOrStderr(), "the image has already been imported")
		fmt.Fprintln(cmd.OutOrStdout(), ami)
		return c.aliasImported(cmd, ami)
	}
	stored, err := c.fetchImage(cmd, source, digest, in)
	if err != nil {
		return fmt.Errorf("import %s: %w", source, err)
	}
	in.Source, in.Digest, in.SizeBytes, in.VirtualBytes = check.Source, stored.Digest, stored.SizeBytes, stored.VirtualBytes
	in.Note, in.ISO = stored.Note, stored.ISO
	in.TakeOVA(stored.OVA)
	if in.BootMode == "" {
		in.BootMode = stored.BootMode
	}
	return c.registerImage(cmd, source, in)
}

// newGetter is what files are fetched with.
func newGetter(cmd *cobra.Command) *download.Getter {
	return download.New(func(s string) { fmt.Fprintln(cmd.ErrOrStderr(), s) })
}

// fetchImage has the server keep what source sends, and returns what it knows of the file.
func (c *adminClient) fetchImage(cmd *cobra.Command, source string, digest download.Digest, in adminapi.Image) (stored adminapi.Image, err error) {
	file, err := newGetter(cmd).AllowHTTPMirrors().Open(cmd.Context(), source) // verified against digest below
	if err != nil {
		return stored, err
	}
	defer file.Close()
	shown, done := progress(file, file.Size)
	defer done()
	body := &remembering{r: digest.Verify(shown)}

	query := url.Values{"sha256": {in.SHA256}, "format": {in.Format}}
	put, err := http.NewRequestWithContext(cmd.Context(), http.MethodPut, "http://mica"+adminapi.PathImageFile+"?"+query.Encode(), io.NopCloser(body))
	if err != nil {
		return stored, err
	}
	put.ContentLength = file.Size
	put.Header.Set("Expect", "100-continue") // without room nothing is read
	answer, err := c.send(put)
	if broke := body.broke(); err != nil && broke != nil {
		return stored, broke
	}
	if err != nil {
		return stored, err
	}
	defer answer.Body.Close()
	return stored, json.NewDecoder(answer.Body).Decode(&stored)
}

// remembering keeps why a reader failed, which a client of it says less well.
type remembering struct {
	r   io.Reader
	err atomic.Pointer[error]
}

func (r *remembering) Read(b []byte) (int, error) {
	n, err := r.r.Read(b)
	if err != nil && !errors.Is(err, io.EOF) {
		r.err.Store(&err)
	}
	return n, err
}

func (r *remembering) broke() error {
	if err := r.err.Load(); err != nil {
		return *err
	}
	return nil
}

// progress shows how a long read goes: a bar on a terminal, elsewhere a line now and then.
// done ends that.
func progress(r io.Reader, total int64) (shown io.Reader, done func()) {
	if !term.IsTerminal(int(os.Stderr.Fd())) {
		return progressLines(r, total)
	}
	p := mpb.New(mpb.WithOutput(os.Stderr))
	bar := p.AddBar(max(total, 0), mpb.PrependDecorators(decor.CountersKibiByte("% .1f / % .1f")), mpb.AppendDecorators(decor.AverageSpeed(decor.SizeB1024(0), "% .1f")))
	return bar.ProxyReader(r), func() { bar.Abort(false); p.Wait() }
}

func progressLines(r io.Reader, total int64) (shown io.Reader, done func()) {
	of := ""
	if total > 0 {
		of = " of " + mib(total)
	}
	c := &counter{r: r}
	tick, ended := time.NewTicker(10*time.Second), make(chan struct{})
	go func() {
		for {
			select {
			case <-tick.C:
				fmt.Fprintf(os.Stderr, "downloaded %s%s\n", mib(c.n.Load()), of)
			case <-ended:
				return
			}
		}
	}()
	return c, func() { tick.Stop(); close(ended) }
}

// counter counts what is read.
type counter struct {
	r io.Reader
	n atomic.Int64
}

func (c *counter) Read(b []byte) (int, error) {
	n, err := c.r.Read(b)
	c.n.Add(int64(n))
	return n, err
}
