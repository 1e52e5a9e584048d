package nodes

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"iter"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/ssm/document"
	"github.com/micacloud/mica/controlplane/services/ssm/runbook"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/base/ptr"
)

// maxVersions limits the versions of all of an account's documents in a region.
const maxVersions = 2000

var (
	validName    = lazy.Regexp(`^[\w.-]{3,128}$`)
	validVersion = lazy.Regexp(`^[\w.-]{0,128}$`)
	reservedName = regexp.MustCompile(`(?i)^(aws|amazon|amzn)`)
)

// loaded is one version of a document. A built-in document has no ID.
type loaded struct {
	*model.SSMDocument
	version *model.SSMDocumentVersion
	parsed  *document.Document
}

func (d loaded) hash() string { return fmt.Sprintf("%x", sha256.Sum256([]byte(d.version.Content))) }

// documentARN has no account for the documents that AWS owns.
func documentARN(c *action.Call, name string) string {
	if reservedName.MatchString(name) {
		return arn.Of("ssm", c.Region, "", "document/"+name)
	}
	return c.ARN("ssm", "document/"+name)
}

// documentName turns the ARN of a document that the caller can see into its name. It returns other text unchanged.
func documentName(c *action.Call, reference string) string {
	asDocument := strings.Replace(reference, ":automation-definition/", ":document/", 1) // Terraform has this ARN for a runbook
	if name := reference[strings.LastIndexByte(reference, '/')+1:]; asDocument == documentARN(c, name) {
		return name
	}
	return reference
}

func findDocument(c *action.Call, reference string) (*model.SSMDocument, error) {
	name := documentName(c, reference)
	if d := store.SSMDocuments.Get(c, store.Key(c.Account, c.Region, name)); d != nil {
		return d, nil
	}
	if kind, _, ok := document.Builtin(name); ok {
		return &model.SSMDocument{Name: name, Type: kind, Default: 1, Latest: 1}, nil
	}
	// Terraform recognizes a deleted document by the words "does not exist".
	return nil, apierr.New("InvalidDocument", "The document %s does not exist. `aws ssm list-documents` shows the available documents.", apierr.Clip(name))
}

func ownDocument(c *action.Call, reference string) (*model.SSMDocument, error) {
	d, err := findDocument(c, reference)
	if err == nil && d.ID == "" {
		return nil, apierr.New("InvalidDocument", "The document %s does not exist in your account. Built-in documents cannot be changed.", d.Name)
	}
	return d, err
}

// versions returns a document's versions, newest first.
func versions(r store.Reader, d *model.SSMDocument) iter.Seq[*model.SSMDocumentVersion] {
	if d.ID == "" {
		_, content, _ := document.Builtin(d.Name)
		return slices.Values([]*model.SSMDocumentVersion{{ID: d.Name, Number: 1, Format: "YAML", Content: content}})
	}
	return store.SSMDocumentVersions.Prefix(r, store.Key(d.ID, ""))
}

// findVersion selects by a number, $LATEST or $DEFAULT, and by a version's name. Without either, it returns the default.
func findVersion(r store.Reader, d *model.SSMDocument, number, name string) (*model.SSMDocumentVersion, error) {
	if number == "$LATEST" {
		number = *decimal(d.Latest)
	} else if number == "$DEFAULT" || number+name == "" {
		number = *decimal(d.Default)
	}
	for v := range versions(r, d) {
		if (number == "" || number == *decimal(v.Number)) && (name == "" || name == v.Name) {
			return v, nil
		}
	}
	return nil, apierr.New("InvalidDocumentVersion", "The document %s has no version %s.", d.Name, apierr.Clip(cmp.Or(name, number)))
}

func decimal(n int64) *string { return new(strconv.FormatInt(n, 10)) }

func loadDocument(c *action.Call, reference, number, versionName string) (d loaded, err error) {
	if d.SSMDocument, err = findDocument(c, reference); err != nil {
		return d, err
	}
	if d.version, err = findVersion(c, d.SSMDocument, number, versionName); err != nil {
		return d, err
	}
	d.parsed, err = document.Parse(d.Type, d.version.Format, d.version.Content)
	return d, err
}

// useDocument tells a service's call who has written a version of a document, and who has made number select that version.
func (s *service) useDocument(c *action.Call, d loaded, number string) error {
	switch number {
	case "", "$DEFAULT":
		return s.env.UseInput(c, d.version.Edit, d.DefaultChosen)
	case "$LATEST":
		return s.env.UseInput(c, d.version.Edit, d.LatestChosen)
	}
	return s.env.UseInput(c, d.version.Edit)
}

func (s *service) createDocument(c *action.Call, in *ssm.CreateDocumentRequest) (*ssm.CreateDocumentResult, error) {
	d := model.SSMDocument{
		ID: store.Key(c.Account, c.Region, *in.Name), Owned: c.Owner(), Name: *in.Name,
		Type: ptr.Or(in.DocumentType, document.TypeCommand), TargetType: ptr.Val(in.TargetType), Default: 1,
	}
	if !validName.MatchString(d.Name) || reservedName.MatchString(d.Name) {
		return nil, invalid("A document's name must have 3 to 128 letters, digits and _.- and must not begin with aws, amazon or amzn.")
	}
	if store.SSMDocuments.Get(c, d.ID) != nil {
		return nil, apierr.New("DocumentAlreadyExists", "The document %s already exists.", d.Name)
	}
	err := kit.CheckQuota(c, s.limits, &quotaDocuments, store.SSMDocumentsByKey.Count(c, store.Key(c.Account, c.Region, "")))
	if err != nil {
		return nil, err
	}
	if d.Tags, err = tagRule.Add(nil, in.RequestTags()); err != nil {
		return nil, err
	}
	out, err := addVersion(c, d, &model.SSMDocumentVersion{
		Name: ptr.Val(in.VersionName), DisplayName: ptr.Val(in.DisplayName), Format: ptr.Or(in.DocumentFormat, "JSON"), Content: *in.Content,
	})
	return &ssm.CreateDocumentResult{DocumentDescription: out}, err
}

func updateDocument(c *action.Call, in *ssm.UpdateDocumentRequest) (*ssm.UpdateDocumentResult, error) {
	d, err := ownDocument(c, *in.Name)
	if err != nil {
		return nil, err
	}
	latest, err := findVersion(c, d, ptr.Or(in.DocumentVersion, "$LATEST"), "")
	if err != nil {
		return nil, err
	}
	next, v := *d, &model.SSMDocumentVersion{
		Name: ptr.Val(in.VersionName), DisplayName: ptr.Or(in.DisplayName, latest.DisplayName),
		Format: ptr.Or(in.DocumentFormat, "JSON"), Content: *in.Content,
	}
	next.TargetType = ptr.Or(in.TargetType, d.TargetType)
	switch sameName, _ := findVersion(c, d, "", v.Name); {
	case latest.Number != d.Latest:
		return nil, apierr.New("InvalidDocumentVersion", "Only the latest version of a document can be updated. Specify $LATEST.")
	case v.Content == latest.Content && v.DisplayName == latest.DisplayName && next.TargetType == d.TargetType:
		return nil, apierr.New("DuplicateDocumentContent", "The content is the same as in version %d.", latest.Number)
	case v.Name != "" && sameName != nil:
		return nil, apierr.New("DuplicateDocumentVersionName", "Version %d already has the name %s.", sameName.Number, v.Name)
	}
	out, err := addVersion(c, next, v)
	return &ssm.UpdateDocumentResult{DocumentDescription: out}, err
}

func addVersion(c *action.Call, d model.SSMDocument, v *model.SSMDocumentVersion) (*ssm.DocumentDescription, error) {
	switch {
	case d.Type == document.TypeAutomation && !c.Knows(schema.Automation):
		return nil, store.ErrUpgrading
	case len(v.Content) > document.MaxSize:
		return nil, apierr.New("MaxDocumentSizeExceeded", "A document can have at most %d KiB.", document.MaxSize>>10)
	case !validVersion.MatchString(v.Name):
		return nil, invalid("VersionName must have at most 128 letters, digits and _.-")
	case store.SSMDocumentVersionsByKey.Count(c, store.Key(c.Account, c.Region, "")) >= maxVersions:
		return nil, apierr.New("DocumentVersionLimitExceeded", "Your documents have %d versions in total. Delete some versions first.", maxVersions)
	}
	parsed, err := document.ParseNew(d.Type, v.Format, v.Content)
	if err == nil && parsed.Runbook != nil {
		err = runbook.Check(parsed)
	}
	if err != nil && v.Format == "JSON" && !strings.Contains(v.Content[:min(len(v.Content), 8)], "{") {
		return nil, apierr.New("InvalidDocumentContent", "The document is not valid: %.500s. If it is YAML, set DocumentFormat to YAML.", err.Error())
	}
	if err != nil {
		return nil, apierr.New("InvalidDocumentContent", "The document is not valid: %.500s.", err.Error())
	}
	if v.Edit, err = kit.EditBy(c, fmt.Sprintf("the document %s (version %d)", d.Name, d.Issued+1)); err != nil {
		return nil, err
	}

	d.Issued++
	d.Latest, v.Number, v.ID, v.Created = d.Issued, d.Issued, store.TemplateVersion(d.ID, d.Issued), c.Now()
	if err := store.SSMDocuments.Put(c.Tx, &d); err != nil {
		return nil, err
	}
	return loaded{&d, v, parsed}.description(), store.SSMDocumentVersions.Put(c.Tx, v)
}

func updateDocumentDefaultVersion(c *action.Call, in *ssm.UpdateDocumentDefaultVersionRequest) (*ssm.UpdateDocumentDefaultVersionResult, error) {
	d, err := ownDocument(c, *in.Name)
	if err != nil {
		return nil, err
	}
	v, err := findVersion(c, d, *in.DocumentVersion, "")
	if err != nil {
		return nil, err
	}
	next := *d
	next.Default = v.Number
	if next.DefaultChosen, err = kit.EditBy(c, "the default version of the document "+d.Name); err != nil {
		return nil, err
	}
	return &ssm.UpdateDocumentDefaultVersionResult{Description: &ssm.DocumentDefaultVersionDescription{
		Name: &d.Name, DefaultVersion: decimal(v.Number), DefaultVersionName: optional(v.Name),
	}}, store.SSMDocuments.Put(c.Tx, &next)
}

func deleteDocument(c *action.Call, in *ssm.DeleteDocumentRequest) (*ssm.DeleteDocumentResult, error) {
	d, err := ownDocument(c, *in.Name)
	if err != nil {
		return nil, err
	}
	if in.DocumentVersion != nil || in.VersionName != nil {
		return nil, deleteVersion(c, *d, ptr.Val(in.DocumentVersion), ptr.Val(in.VersionName))
	}
	for a := range associations(c) {
		if a.Document == d.Name {
			return nil, apierr.New("AssociatedInstances", "The association %s uses the document. Delete the association first.", a.ID)
		}
	}
	for v := range versions(c, d) {
		if err := store.SSMDocumentVersions.Delete(c.Tx, v.ID); err != nil {
			return nil, err
		}
	}
	return nil, store.SSMDocuments.Delete(c.Tx, d.ID)
}

func deleteVersion(c *action.Call, d model.SSMDocument, number, name string) error {
	v, err := findVersion(c, &d, number, name)
	if err != nil {
		return err
	}
	if v.Number == d.Default {
		return apierr.New("InvalidDocumentOperation", "The default version cannot be deleted. Change the default, or delete the whole document.")
	}
	if v.Number == d.Latest {
		if d.LatestChosen, err = kit.EditBy(c, "the latest version of the document "+d.Name); err != nil {
			return err
		}
	}
	for other := range versions(c, &d) {
		d.Latest = other.Number
		if other.ID != v.ID {
			break
		}
	}
	if err := store.SSMDocumentVersions.Delete(c.Tx, v.ID); err != nil {
		return err
	}
	return store.SSMDocuments.Put(c.Tx, &d)
}
