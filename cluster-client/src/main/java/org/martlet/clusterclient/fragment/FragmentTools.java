package org.martlet.clusterclient.fragment;

import org.martlet.common.erasure.Codecs;
import org.martlet.common.protocol.ErasureTimes;

/// What all uploads and reads of fragments in a process share.
public record FragmentTools(
    Codecs codecs, StripeBuffers buffers, ErasureTimes times, FragmentCounts counts) {}
