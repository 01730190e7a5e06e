package dev.latchkey.env.internal.follow;

/** A bean that can get changed properties while the application runs. */
interface RefreshableBean {

  String name();

  /** Reads the bean's properties as a refresh would, and throws if one is invalid. */
  void rehearse();

  /** Lets the bean stop using its values. */
  void release();

  /** Gives the released bean the values that the environment has now. */
  void refresh(PropertyChange change);
}
