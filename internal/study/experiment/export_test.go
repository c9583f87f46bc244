package experiment

// DrawSettings lets the tests of package experiment_test, which may import package report, draw the same settings.
var DrawSettings = drawSettings
