package backup

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"net/url"
	"path"
	"regexp"
	"slices"
	"time"

	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/encoding/protodelim"

	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/proto/agentpb"
)

// FileHosts is the part of dispatch.Server that reads files. Hosts that lack it cannot read files.
type FileHosts interface {
	ReadFiles(ctx context.Context, host string, in *agentpb.ReadFiles) (io.ReadCloser, error)
}

// FileRequest names a file or a folder in a backup.
type FileRequest struct {
	// ID, From and At are as in Request.
	ID, From string
	At       time.Time
	// Filesystem is a Filesystem.Device. Without it, Path is as the guest saw it.
	Filesystem, Path string
	Want             agentpb.ReadFiles_Want
}

// Listing describes a file, or a folder with its entries. The guest has chosen all of its texts.
type Listing struct {
	Backup string    `json:"backup"`
	Made   time.Time `json:"made"`
	Path   string    `json:"path"` // after following links
	File
	Entries     []File       `json:"entries,omitempty"`
	Truncated   bool         `json:"truncated,omitempty"` // the folder has more entries
	Filesystems []Filesystem `json:"filesystems"`
	Notes       []string     `json:"notes,omitempty"`
}

// File is a file, a folder or a link.
type File struct {
	Name string `json:"name"`
	// Query is the whole path, escaped for a URL's query. Unlike Name, it keeps bytes that are not UTF-8.
	Query    string    `json:"query"`
	Kind     string    `json:"kind"` // file, folder, link, special or unreadable
	Size     int64     `json:"size"`
	Modified time.Time `json:"modified"`
}

// Filesystem is a partition, a logical volume or a whole disk with files.
type Filesystem struct {
	Device     string `json:"device"`
	Type       string `json:"type"`
	Volume     string `json:"volume,omitempty"`      // empty for a logical volume
	MountPoint string `json:"mount_point,omitempty"` // empty if this listing's paths do not reach it
}

// maxListing is above the size of any listing that a host sends.
const maxListing = 32 << 20

// missingPath matches the error with which a host fails to resolve the requested path. A missing block or program has the same errno.
var missingPath = regexp.MustCompile(`\brealpath: .*No such file or directory`)

// ReadFiles calls use with a listing. If the request wants the content, that follows: a file's bytes, or a folder as a
// tar archive.
func (s *Service) ReadFiles(ctx context.Context, in FileRequest, use func(*Listing, io.Reader) error) error {
	out := new(Listing)
	src, err := s.findFiles(ctx, in, out)
	if err != nil {
		return err
	}

	request := &agentpb.ReadFiles{Filesystem: in.Filesystem, Path: []byte(in.Path), Want: in.Want}
	root := ""
	if src.snapshots[0].FileSystem != "" { // paths are as its clients saw them
		root = "/files"
		request.Path = []byte(path.Join(root, path.Clean("/"+in.Path)))
	}
	for _, x := range src.snapshots {
		key, err := s.lineKey(s.DB.Stale(), x)
		if err != nil {
			return err
		}
		request.Snapshots = append(request.Snapshots, &agentpb.ReadFiles_Snapshot{Id: x.ID, Key: key})
	}

	tunnel, err := s.openFiles(ctx, src.snapshots[0].Repository, request)
	if err != nil {
		return err
	}
	defer tunnel.Close()
	defer context.AfterFunc(ctx, func() { _ = tunnel.Close() })()

	response, found := bufio.NewReader(tunnel), new(agentpb.GuestListing)
	if err := (protodelim.UnmarshalOptions{MaxSize: maxListing}).UnmarshalFrom(response, found); err != nil {
		why := client.Printable(err.Error())
		if _, disconnected := status.FromError(err); disconnected {
			why = "the host that was reading it has disconnected; try again"
		} else if root != "" && missingPath.MatchString(why) {
			why = fmt.Sprintf("the file system has no %q", apierr.Clip(in.Path))
		}
		return apierr.New("InvalidRequest", "Cannot read from %s: %s", out.Backup, why)
	}
	if inside, ok := bytes.CutPrefix(found.Path, []byte(root)); ok && root != "" {
		found.Path, found.Filesystems = []byte(cmp.Or(string(inside), "/")), nil
	}
	out.fill(found, src.volumes)
	return use(out, response)
}

// findFiles returns the newest wanted backup of an instance or a volume. Unlike findSource, it reads no snapshot, because
// each block is verified when it is read. A backup that is asked for by name may be damaged elsewhere.
func (s *Service) findFiles(ctx context.Context, in FileRequest, out *Listing) (*source, error) {
	v := s.DB.Stale()
	p := Plan(v)
	if p == nil {
		return nil, s.whyNoPlan(v)
	}

	for _, b := range newestFirst(v) {
		if !holdsData(b) || b.Repository != p.Repository || (in.From != "" && in.From != b.ID) || (!in.At.IsZero() && b.Begun.After(in.At)) {
			continue
		}
		src, why, err := s.sourceIn(ctx, p, b, in.ID)
		if src != nil && in.From == "" && slices.ContainsFunc(src.snapshots, func(x *model.Snapshot) bool { return x.Damage != "" }) {
			why = "it is damaged"
		}

		switch {
		case err != nil:
			return nil, err
		case why != "":
			out.Notes = append(out.Notes, fmt.Sprintf("%s was skipped: %s", b.ID, why))
		case src != nil:
			out.Backup, out.Made = b.ID, b.Begun
			return src, stillThere(v, src)
		}
	}

	if len(out.Notes) > 0 {
		return nil, apierr.New("InvalidRequest", "No backup has all of %s. %s", in.ID, summary(out.Notes))
	}
	return nil, apierr.New("InvalidRequest", "No matching backup contains %s. `mica backup list` shows the backups.", in.ID)
}

// openFiles asks the first host that accepts. The order is fixed, so that further requests find its running appliance.
func (s *Service) openFiles(ctx context.Context, repository string, in *agentpb.ReadFiles) (io.ReadCloser, error) {
	var refusals []string
	hosts, ok := s.Hosts.(FileHosts)
	for _, h := range capable(s.DB.Stale(), repository) {
		if !ok || h.Repository != repository {
			break
		}
		tunnel, err := hosts.ReadFiles(ctx, h.ID, in)
		if err == nil {
			return tunnel, nil
		}
		refusals = append(refusals, fmt.Sprintf("host %s: %v", h.Name, err))
	}

	if len(refusals) == 0 {
		return nil, apierr.New("IncorrectState", "No host that can access the backups is up.")
	}
	return nil, apierr.New("IncorrectState", "No host can read files from backups: %s", summary(refusals))
}

// diskLetter finds the disk of a device. The appliance names the disks in the order of the request.
var diskLetter = regexp.MustCompile(`^(?:btrfsvol:)?/dev/sd([a-z])\d*(?:/|$)`)

func (l *Listing) fill(found *agentpb.GuestListing, volumes []*model.Volume) {
	file := func(f *agentpb.GuestFile, whole string) File {
		const lastSecond = 253402300799 // JSON has no year after 9999
		return File{
			Name: string(f.GetName()), Query: url.QueryEscape(whole), Kind: f.GetKind(), Size: f.GetSize(),
			Modified: time.Unix(min(max(f.GetModifiedUnix(), 0), lastSecond), 0).UTC(),
		}
	}
	l.Path, l.Truncated = string(found.Path), found.Truncated
	l.File = file(found.File, l.Path)
	for _, f := range found.Entries {
		l.Entries = append(l.Entries, file(f, path.Join(l.Path, string(f.Name))))
	}

	for _, f := range found.Filesystems {
		view := Filesystem{Device: f.Device, Type: f.Type, MountPoint: f.MountPoint}
		if m := diskLetter.FindStringSubmatch(f.Device); m != nil && int(m[1][0]-'a') < len(volumes) {
			view.Volume = volumes[m[1][0]-'a'].ID
		}
		l.Filesystems = append(l.Filesystems, view)
	}
}
