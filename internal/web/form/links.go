package form

import (
	"math"
	"strconv"

	"gossip/internal/base/text"
	"gossip/internal/model/settings"
)

func (d describer) lossSlider() Control {
	offered := []float64{0, 0.01, 0.02, 0.05, 0.1, 0.2, 0.3, 0.4, 0.5}
	return newSlider("loss", "Packet loss", "", d.setup.Links.Loss, offered, lossStep)
}

func lossStep(loss float64) step {
	const digits = 10 // this hides the rounding error of the multiplication
	percentage := strconv.FormatFloat(100*loss, 'g', digits, 64) + "%"
	return newStep(percentage, percentage, loss)
}

func (d describer) uploadSlider() Control {
	const doc = "What each node can send per second. It matters for large messages."
	offered := []string{"1Mbit", "10Mbit", "50Mbit", "100Mbit", "1Gbit", ""}
	return newSlider("upload", "Upload rate", doc, d.setup.Upload.String(), offered, uploadStep)
}

// uploadStep returns the step for a value of --upload. Classes of nodes have the place of their lowest rate.
func uploadStep(value string) step {
	upload, _ := settings.ParseUpload(value) // the empty value is an error, and means no limit
	rate := upload.Slowest()
	if rate == 0 {
		return newStep("", "unlimited", math.Inf(1))
	}
	if settings.HasClasses(value) {
		return newStep(value, "from "+uploadStep(bitRate(rate)).Label, float64(rate))
	}
	return newStep(bitRate(rate), withSpaceBeforeUnit(bitRate(rate))+"/s", float64(rate))
}

// bitRate writes a number of bytes per second in bits, such as 50Mbit.
func bitRate(bytes int64) string {
	for _, unit := range []string{"Gbit", "Mbit"} {
		if _, size := text.RateUnit(unit); bytes >= size {
			return text.FormatRate(bytes, unit)
		}
	}
	return text.FormatRate(bytes, "kbit")
}
