package installer

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"
)

// The labels of the stick's file systems.
const (
	imageLabel   = "MICA_INSTALLER"
	answersLabel = "MICA"
)

// The names of an installation's partitions. The first partition's name says whether the installation is complete.
const (
	nameInstalling = "mica-installing"
	nameInstalled  = "mica-installed" // followed by a hyphen and the answer file's digest, if there was a file
	nameEFI        = "mica-efi"
	nameRoot       = "mica-root"
	nameData       = "mica-data"
)

// The numbers of an installation's partitions.
const (
	partBIOS = iota + 1
	partEFI
	partRoot
	partData
)

const (
	mib = 1 << 20
	gib = 1 << 30
	// MinDiskSize leaves room for the system and a few small instances.
	MinDiskSize = 24 * gib
)

// lsblkColumns are the columns that Disk has.
const lsblkColumns = "PATH,TYPE,SIZE,RO,MODEL,SERIAL,WWN,TRAN,PTUUID,PTTYPE,PARTLABEL,FSTYPE,LABEL,UUID,MOUNTPOINT"

// Disk is a block device as lsblk describes it. Its children are its partitions.
type Disk struct {
	Path       string
	Type       string
	Size       int64
	ReadOnly   bool `json:"ro"`
	Model      string
	Serial     string
	WWN        string
	Transport  string `json:"tran"`
	TableID    string `json:"ptuuid"`
	TableType  string `json:"pttype"`
	PartLabel  string
	FSType     string
	Label      string
	UUID       string
	MountPoint string
	Children   []Disk
}

// ParseDisks reads the output of `lsblk --json --bytes --tree` with lsblkColumns. It returns disks and optical drives.
func ParseDisks(text []byte) ([]Disk, error) {
	var out struct{ BlockDevices []Disk }
	if err := json.Unmarshal(text, &out); err != nil {
		return nil, fmt.Errorf("cannot read the output of lsblk: %w", err)
	}
	return slices.DeleteFunc(out.BlockDevices, func(d Disk) bool {
		return (d.Type != "disk" && d.Type != "rom") || d.Size == 0 || strings.HasPrefix(d.Path, "/dev/zram")
	}), nil
}

// parts returns the disk and all that is on it.
func (d Disk) parts() []Disk {
	all := []Disk{d}
	for _, child := range d.Children {
		all = append(all, child.parts()...)
	}
	return all
}

func (d Disk) has(matches func(Disk) bool) bool { return slices.ContainsFunc(d.parts(), matches) }

// partition returns the path that a partition has or will have.
func (d Disk) partition(number int) string {
	if unicode.IsDigit(rune(d.Path[len(d.Path)-1])) {
		return fmt.Sprint(d.Path, "p", number)
	}
	return fmt.Sprint(d.Path, number)
}

// part returns a partition, or the zero value.
func (d Disk) part(number int) Disk {
	for _, child := range d.Children {
		if child.Path == d.partition(number) {
			return child
		}
	}
	return Disk{}
}

// HasMica reports whether the disk has an installation of Mica, which may have data. A first installation that was
// interrupted has none.
func (d Disk) HasMica() bool {
	return d.part(partRoot).PartLabel == nameRoot && d.part(partData).PartLabel == nameData && d.part(partBIOS).PartLabel != nameInstalling
}

// InstalledFrom reports whether the disk's installation was made with an answer file.
func (d Disk) InstalledFrom(f *File) bool {
	return f.Digest != "" && d.part(partBIOS).PartLabel == installedName(f)
}

func installedName(f *File) string { return strings.TrimSuffix(nameInstalled+"-"+f.Digest, "-") }

// Unusable says why nothing can be installed on the disk, or returns "".
func (d Disk) Unusable() string {
	switch {
	case d.has(func(p Disk) bool { return p.Label == imageLabel }):
		return "it has the installer"
	case d.has(Disk.hasAnswersLabel):
		return "it has the volume " + answersLabel + " for answer files"
	case d.ReadOnly || d.Type != "disk":
		return "it is read-only"
	case d.has(func(p Disk) bool { return p.MountPoint != "" }):
		return "it is mounted"
	case d.Size < MinDiskSize:
		return fmt.Sprintf("it is smaller than %d GiB", MinDiskSize/gib)
	}
	return ""
}

// hasAnswersLabel considers only the file systems of sticks and CDs. Mounting another could replay its journal.
func (d Disk) hasAnswersLabel() bool {
	return strings.EqualFold(d.Label, answersLabel) && slices.Contains([]string{"vfat", "exfat", "iso9660"}, d.FSType)
}

// String identifies the disk for a person.
func (d Disk) String() string {
	size := fmt.Sprintf("%.1f GiB", float64(d.Size)/gib)
	serial := "no serial number"
	if d.Serial != "" {
		serial = "serial " + d.Serial
	}
	return printable(fmt.Sprintf("%s, %s, %s (%s)", cmp.Or(d.Model, "Disk"), size, serial, strings.TrimSpace(d.Transport+" "+d.Path)))
}

// Contents says what is on the disk.
func (d Disk) Contents() string {
	if d.HasMica() {
		return "an installation of Mica, with its data"
	}

	var found []string
	for _, p := range d.parts() {
		if p.FSType != "" {
			found = append(found, strings.TrimSuffix(fmt.Sprintf("%s %q", p.FSType, p.Label), ` ""`))
		} else if p.Type == "part" {
			found = append(found, "a partition")
		}
	}
	return cmp.Or(strings.Join(found, ", "), "no partition or file system")
}

// printable keeps a device's texts from controlling the terminal.
func printable(text string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) {
			return '?'
		}
		return r
	}, text)
}

// A Selector names a disk by something that stays the same between boots, unlike /dev/sda.
type Selector struct {
	Serial string `json:"serial"`
	WWN    string `json:"wwn"`
}

func (s Selector) matches(d Disk) bool {
	same := func(a, b string) bool {
		a, b = strings.TrimPrefix(strings.TrimSpace(a), "0x"), strings.TrimPrefix(strings.TrimSpace(b), "0x")
		return a != "" && strings.EqualFold(a, b)
	}
	return same(s.Serial, d.Serial) || same(s.WWN, d.WWN)
}

// FindDisks returns the disks that the file names.
func (f *File) FindDisks(all []Disk) (chosen []Disk, err error) {
	for n, s := range f.Disks {
		found := slices.DeleteFunc(slices.Clone(all), func(d Disk) bool { return !s.matches(d) })
		switch len(found) {
		case 0:
			err = fmt.Errorf("this machine has no disk %q", s.Serial+s.WWN)
		case 1:
			chosen = append(chosen, found[0])
			err = CheckDisks(chosen)
		default:
			err = fmt.Errorf("%d disks match %q; name the disk in the other way, by serial or wwn", len(found), s.Serial+s.WWN)
		}
		if err != nil {
			return nil, f.errorAt(err, "disks", n)
		}
	}

	if f.KeepData {
		return chosen, f.errorAt(CheckKeep(chosen, all), "keep-data")
	}
	return chosen, nil
}

// CheckDisks returns an error unless Mica can be installed on some disks.
func CheckDisks(chosen []Disk) error {
	if len(chosen) == 0 || len(chosen) > 2 {
		return errors.New("choose one disk, or two for a mirror")
	}
	if len(chosen) == 2 && chosen[0].Path == chosen[1].Path {
		return errors.New("a mirror needs two different disks")
	}
	for _, d := range chosen {
		if why := d.Unusable(); why != "" {
			return fmt.Errorf("%s cannot be used, because %s", d, why)
		}
	}
	return nil
}

// CheckKeep returns an error unless the chosen disks are all disks of one installation.
func CheckKeep(chosen, all []Disk) error {
	// The members of an array have the array's UUID.
	id := chosen[0].part(partData).UUID
	for _, d := range chosen {
		switch {
		case !d.HasMica():
			return fmt.Errorf("%s has no installation of Mica whose data could be kept", d)
		case d.part(partData).UUID != id || id == "" || (len(chosen) > 1 && !isMirror(chosen)):
			return errors.New("the disks do not have one data partition together")
		}
	}

	for _, d := range all {
		isChosen := slices.ContainsFunc(chosen, func(c Disk) bool { return c.Path == d.Path })
		if d.part(partData).UUID == id && !isChosen {
			return fmt.Errorf("%s belongs to the same installation, so choose it too", d)
		}
	}
	return nil
}

// isMirror reports whether an existing installation is on RAID arrays. It may have lost one of its disks.
func isMirror(disks []Disk) bool { return disks[0].part(partData).FSType == "linux_raid_member" }

// Confirmed reports whether the file has confirmed what happens to its disks, so that nobody has to be asked.
func (f *File) Confirmed(chosen []Disk) bool {
	return f.KeepData || (f.Erase && (f.EraseMica || !slices.ContainsFunc(chosen, Disk.HasMica)))
}

// checkUnchanged returns an error if a chosen disk is no longer what was confirmed, for example because a disk was plugged in.
func checkUnchanged(chosen, now []Disk) error {
	for _, d := range chosen {
		same := func(o Disk) bool {
			return o.String() == d.String() && o.WWN == d.WWN && o.TableID == d.TableID && o.Contents() == d.Contents() && o.Unusable() == ""
		}
		if !slices.ContainsFunc(now, same) {
			return fmt.Errorf("%s has changed since it was chosen", d)
		}
	}
	return nil
}
