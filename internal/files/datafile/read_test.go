package datafile

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
)

// tableOf writes twelve rows. The format gets the index, a fraction, an integer and a label.
func tableOf(header, format string, labels ...string) string {
	if labels == nil {
		labels = []string{"0", "1"}
	}
	for i := range 12 {
		header += fmt.Sprintf(format, i, float64(i*7%5)+0.25, 3-i*i, labels[i/7]) + "\n"
	}
	return header
}

const plain = "%[2]v,%[3]d,%[4]s"

func TestTheSameTableInManyForms(t *testing.T) {
	want, err := Read(strings.NewReader(tableOf("", plain)), "")
	require.NoError(t, err)
	assert.Equal(t, `10 training rows and 2 test rows with 2 features; classes "0" and "1" in column 3; `+
		`always predicting the more frequent class has a test error of 0.500`, want.Summary())
	for name, c := range map[string]struct{ content, label string }{
		"header":              {content: tableOf("a,b,class\n", plain)},
		"words as labels":     {content: tableOf("", plain, "ham", "not ham")},
		"signs as labels":     {content: tableOf("", plain, "-1", "+1")},
		"tabs":                {content: tableOf("a b\tc,d\te\n", "%[2]v\t%[3]d\t%[4]s")},
		"blanks":              {content: tableOf("", "  %[2]v   %[3]d %[4]s ")},
		"decimal commas":      {content: strings.ReplaceAll(tableOf("sep=;\na;b;c\n", "%[2]v;%[3]d;%[4]s"), ".", ",")},
		"Windows":             {content: "\ufeff" + strings.ReplaceAll(tableOf("", plain), "\n", "\r\n")},
		"quotes":              {content: tableOf(`"a;1","b ""2""","c"`+"\n", `"%[2]v", "%[3]d","%[4]s"`)},
		"empty cells":         {content: tableOf("a,b,c,,\n", plain+",,") + ",,,,\n\n"},
		"comments":            {content: tableOf("# a,b,c\n#made today\n\n", plain) + "# end"},
		"pandas":              {content: tableOf(",a,b,c\n", "%d,%v,%d,%s")},
		"pandas, unnamed":     {content: tableOf("0,1,2\n", plain)},
		"R":                   {content: tableOf("\"a\" \"b\" \"c\"\n", `"r%d" %v %d %s`)},
		"R, sampled":          {content: tableOf("\"a\" \"b\" \"c\"\n", `"%d7" %v %d %s`)},
		"pandas, saved twice": {content: tableOf(",Unnamed: 0,a,b,c\n", "%[1]d,%[1]d7,%v,%d,%s")},
		"IDs":                 {content: tableOf("ID,a,b,c\n", "%d7,%v,%d,%s")},
		"row numbers":         {content: tableOf("id,a,b,c\n", "%d,%v,%d,%s")},
		"years as names":      {content: tableOf("a,2020,c\n", plain)},
		"label by name":       {tableOf("y,a,b\n", "%[4]s,%[2]v,%[3]d", "no", "yes"), "y"},
		"label by position":   {tableOf("", "%[2]v,%[4]s,%[3]d", "no", "yes"), "2"},
	} {
		got, err := Read(strings.NewReader(c.content), c.label)
		if assert.NoError(t, err, name) {
			assert.Equal(t, want.Set, got.Set, name)
		}
	}
}

func TestTruthValuesAreFeatures(t *testing.T) {
	want, err := Read(strings.NewReader("1,5,a\n0,6,a\n0,7,b\n1,9,b\n"), "")
	require.NoError(t, err)
	got, err := Read(strings.NewReader("True,5,a\nFalse,6,a\nFALSE,7,b\ntrue,9,b\n"), "")
	require.NoError(t, err)
	assert.Equal(t, want.Set, got.Set)
}

// longTable writes 40 rows with a fraction and a class, between the cells that two functions return.
func longTable(header string, before, after func(row int) string) string {
	for i := range 40 {
		header += fmt.Sprintf("%s%d.5,%s%d\n", before(i), i*7%5, after(i), i%2)
	}
	return header
}

func TestColumnsThatIdentifyRows(t *testing.T) {
	none := func(int) string { return "" }
	ascending := func(i int) string { return fmt.Sprint(700+i*i, ",") }
	shuffled := func(i int) string { return fmt.Sprint(i*17%41*30, ",") }
	long := func(i int) string { return fmt.Sprint(800_000+i*17%41, ",") }
	names := func(i int) string { return fmt.Sprintf("person %d,", i) }
	want, err := Read(strings.NewReader(longTable("", none, none)), "")
	require.NoError(t, err)
	for name, content := range map[string]string{
		"ascending":   longTable("", ascending, none),
		"long":        longTable("", long, none),
		"with digits": longTable("customerID,x,y\n", func(i int) string { return fmt.Sprint(i, "-AB,") }, none),
		"texts":       longTable("name,x,y\n", names, none),
		"id, later":   longTable("x,Id,y\n", none, shuffled),
		"snake case":  longTable("patient_id,x,y\n", shuffled, none),
		"camel case":  longTable("PassengerId,x,y\n", shuffled, none),
		"number":      longTable("Sample code number,x,y\n", shuffled, none),
	} {
		got, err := Read(strings.NewReader(content), "")
		require.NoError(t, err, name)
		assert.Equal(t, want.Set, got.Set, name)
		assert.Contains(t, got.Description, "identifies the rows, and is left out", name)
	}
	for name, content := range map[string]string{
		"amounts":        longTable("", shuffled, none),
		"incomes":        longTable("", none, long),
		"sorted amounts": longTable("", none, ascending),
		"named amounts":  longTable("price,x,y\n", long, none),
		"ends with id":   longTable("x,paid,y\n", none, ascending),
		"few categories": longTable("zone_id,x,y\n", func(i int) string { return fmt.Sprint(i%3, ",") }, none),
	} {
		got, err := Read(strings.NewReader(content), "")
		require.NoError(t, err, name)
		assert.Equal(t, 2, got.Size().Features, name)
	}
}

func TestCategoriesAreOneHotEncoded(t *testing.T) {
	cycle := func(cells ...string) func(int) string {
		return func(i int) string { return cells[i/2%len(cells)] + "," }
	}
	want, err := Read(strings.NewReader(longTable("", cycle("1,0,0", "0,1,0", "0,0,1"), cycle("0", "1"))), "")
	require.NoError(t, err)
	got, err := Read(strings.NewReader(longTable("", cycle("red", "blue", "?"), cycle("10-19", "20-29"))), "")
	require.NoError(t, err)
	assert.Equal(t, want.Set, got.Set)
	assert.Contains(t, got.Description, "one-hot encoded the categories in 2 columns, starting with column 1")

	got, err = Read(strings.NewReader(longTable("", cycle("3", "4", "5more"), cycle("0", "1"))), "")
	require.NoError(t, err)
	assert.Equal(t, want.Set, got.Set, "numbers among the categories")

	percentages := func(i int) string { return fmt.Sprint(i, "%,") }
	_, err = Read(strings.NewReader(longTable("", cycle("1"), percentages)), "")
	assert.ErrorContains(t, err, `line 1, column 3: "0%" is not a number`)
}

func TestTheHintOffersOnlyAColumnWithTwoValues(t *testing.T) {
	_, err := Read(strings.NewReader(tableOf("", "k%[1]d,%[4]s,%[2]v", "M", "B")), "")
	assert.Contains(t, problem.HintOf(err), "use --label 2")
	_, err = Read(strings.NewReader(tableOf("", "%[3]d,%[2]v")), "")
	require.ErrorContains(t, err, "is a third class")
	assert.NotContains(t, problem.HintOf(err), "--label")
}

func TestHeaderOfJoinedPandasFrames(t *testing.T) {
	for format, want := range map[string]int{"%d.5,%v,%d.0,%s": 12, "%d7,%v,%d,%s": 13} {
		file, err := Read(strings.NewReader(tableOf("0,1,2,0\n", format)), "")
		require.NoError(t, err)
		assert.Equal(t, want, file.Size().TrainingRows+file.Size().TestRows, format)
	}
}

func TestRowsWithMissingValuesAreLeftOut(t *testing.T) {
	const markOfClass = `a class counts as missing if it is "NA"`
	rows := tableOf("", plain)
	want, err := Read(strings.NewReader(rows), "")
	require.NoError(t, err)
	for content, remark := range map[string]string{
		"#N/A,2,0\n" + rows:                   "1 of 13 rows for a missing value, in column 1",
		"5,2,\n" + rows:                       "1 of 13 rows for a missing value, in column 3",
		rows + "1,2,NA\n":                     "1 of 13 rows for a missing value, in column 3; " + markOfClass,
		"a,b,c\n" + rows + "1,NaN,1\n?,?,0\n": `2 of 14 rows for a missing value, most often in column 2 ("b")`,
	} {
		got, err := Read(strings.NewReader(content), "")
		require.NoError(t, err, remark)
		assert.Equal(t, want.Set, got.Set, remark)
		assert.Contains(t, got.Description, "left out "+remark)
	}
}

func TestAKeyMayLackAValue(t *testing.T) {
	content := tableOf("patient_id,a,b,c\n", "%d7,%v,%d,%s") + ",1,2,0\n"
	got, err := Read(strings.NewReader(content), "")
	require.NoError(t, err)
	size := got.Size()
	assert.Equal(t, 2, size.Features)
	assert.Equal(t, 13, size.TrainingRows+size.TestRows)
}

func TestBadTables(t *testing.T) {
	rows := tableOf("", plain)
	for _, c := range []struct{ content, label, want string }{
		{"", "", "the table has 0 rows"},
		{"a,b\n", "", "the table has 1 row"},
		{"1\n2\n", "", "line 1 has only one column"},
		{"PK\x03\x04\x14\x00\x06\x00\x08\x01\x02", "", "a ZIP archive or a spreadsheet"},
		{"a,b,c\n\n1,2,0\n1,x,1\n", "", `line 4, column 2 ("b"): "x" is not a number`},
		{"1,x,0\n" + rows, "", `line 1, column 2: "x" is not a number`},
		{"x,y,0\n" + rows, "", `line 1, column 1: "x" is not a number`},
		{"5,2,typo\n" + rows, "", `line 9, column 3: "1" is a third class, after "typo" and "0"`},
		{rows + ",2,2\n", "", `line 13, column 3: "2" is a third class, after "0" and "1"`},
		{",2,2\n" + rows, "", `"1" is a third class, after "2" and "0"`},
		{rows + "x,,1\n", "", `line 13, column 1: "x" is not a number`},
		{"a,b,c\n1,,0\n2,,1\n,,1\n", "", `no row is complete; left out 3 of 3 rows for a missing value, most often in ` +
			`column 2 ("b")`},
		{"1,5,0\n2,6,0\n3,,1\n", "", `all rows have the class "0" in column 3; left out 1 of 3 rows`},
		{"% a \"comment\n\n@RELATION r\n@data\n" + rows, "", "the file is in the ARFF format"},
		{"0 1:0.40 2:0.89\n1 1:5.26 2:0.78\n", "", "the file is in the LIBSVM format"},
		{"0 1:0.40 2:0.89\n1 1:5.26 2:0.78\n", "1", "the file is in the LIBSVM format"},
		{"# sparse\n-1\n+1\tqid:2 7:-1e-3 # first\n-1 2:1 9:1 \n", "", "the file is in the LIBSVM format"},
		{rows + "####,2,1\n", "", `line 13, column 1: "####" is not a number`},
		{rows + "inf,2,1\n", "", `line 13, column 1: "inf" is not a number`},
		{rows + "1e999,2,1\n", "", `line 13, column 1: "1e999" is outside of -1e+100 to 1e+100`},
		{rows + "1,1\n", "", "line 13 has 2 columns, but the table has 3"},
		{rows + "1,2,1,4\n", "", "line 13 has 4 columns, but the table has 3"},
		{rows + "\"1,2,1\n1,2,1\n", "", "line 13: a quotation mark is misplaced or not closed"},
		{rows + "\x1b[2J,2,1\n", "", `line 13, column 1: "\x1b[2J" is not a number`},
		{"a,b,c\n" + rows + "a,b,c\n", "", `line 14, column 1 ("a"): "a" is not a number`},
		{rows + "\"1,5\",2,1\n", "", `"1,5" in line 13 and "0.25" in line 1 have different decimal separators`},
		{"999\t0\n1,234\t1\n7\t0\n8\t1\n", "", `the comma of "1,234" in line 2 can mark thousands or decimals`},
		{tableOf("", plain, "1", "1.0"), "", `all rows have the class "1" in column 3`},
		{"5,0\n7,0\n3,1\n", "", "each class needs a row for training and one for testing, but they have 2 and 1"},
		{rows, "4", "--label 4: the table has the columns 1 to 3"},
		{"a,b,class\n" + rows, "clas", `--label "clas": line 1 has no column of this name`},
		{"a,a,b\n" + rows, "a", `--label "a": several columns have this name`},
	} {
		_, err := Read(strings.NewReader(c.content), c.label)
		if assert.ErrorContains(t, err, c.want) {
			assert.NotEmpty(t, problem.HintOf(err), c.want)
		}
	}
}

func TestAMistypedLabelGetsTheClosestNames(t *testing.T) {
	for label, want := range map[string]string{"clas": `did you mean "cls" or "class"?`, "y": "give a name"} {
		_, err := Read(strings.NewReader("a,cls,class\n"+tableOf("", plain)), label)
		assert.Contains(t, problem.HintOf(err), want)
	}
}

func FuzzRead(f *testing.F) {
	f.Add(tableOf("a,b,c\n", plain), "c")
	f.Add(tableOf("sep=;\n;a;b;c\n", "%d;%v;%d;%s"), "")
	f.Fuzz(func(t *testing.T, content, label string) {
		if file, err := Read(strings.NewReader(content), label); err == nil {
			size := file.Size()
			require.Positive(t, min(size.TrainingRows, size.TestRows, size.Features))
		}
	})
}
